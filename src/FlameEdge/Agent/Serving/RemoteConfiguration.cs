using System.Buffers;
using System.Globalization;
using System.Text;
using System.Threading.Channels;
using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Serving;

/// <summary>
/// Maintains an agent's effective configuration: the local one, overridden by the <c>config</c> topic. The topic's text is stored on disk,
/// so it still applies after a restart without a broker.
/// </summary>
internal sealed class RemoteConfiguration
{
    // The names of removed items must fit into the agent's state message.
    private const int MaxRemoved = 32;

    private readonly AsyncLock _changing = new();
    private readonly AgentConfiguration _started;
    private readonly AgentPolicy _policy;
    private readonly PolicyWatch _rules;
    private readonly string _file;
    private readonly string _numberFile;
    private readonly string _signatureFile;
    private readonly string _stampFile;
    private AgentConfiguration _local;
    private long? _stamp;

    /// <param name="local">The local configuration.</param>
    /// <param name="policy">The owner's policy.</param>
    /// <param name="rules">The rules for which senders may configure the agent.</param>
    public RemoteConfiguration(AgentConfiguration local, AgentPolicy policy, PolicyWatch rules)
    {
        _local = local;
        _policy = policy;
        _rules = rules;
        _file = FileOf(local.Settings);
        _numberFile = Path.Combine(local.Settings.State, "config.number");
        _signatureFile = Path.Combine(local.Settings.State, "config.signed");
        _stampFile = Path.Combine(local.Settings.State, "config.posted");
        _stamp = ConfigStamp.Of(DurableFile.ReadIfThere(_stampFile));
        var kept = Kept(local.Settings);
        _started = TopicConfiguration.Of(local, local, policy, kept).Configuration;
        Present = TopicConfiguration.Of(local, _started, policy, kept);
    }

    /// <summary>The effective configuration.</summary>
    public TopicConfiguration Present
    {
        get;
        private set => field = value with { Report = value.Report with { Posted = _stamp } };
    }

    /// <summary>Gets the file of the previous text when another text has replaced it.</summary>
    public Action<string> Replaced { get; init; } = static _ => { };

    /// <summary>Reads the stored text of the <c>config</c> topic from disk. Returns an empty text if none is stored.</summary>
    public static ReadOnlyMemory<byte> Kept(AgentSettings settings) => DurableFile.ReadIfThere(FileOf(settings)) ?? [];

    /// <summary>Applies the topic's messages until cancelled, and passes each new configuration to <paramref name="changed"/>.</summary>
    public async Task RunAsync(IBulletin bulletin, Func<TopicConfiguration, Task> changed, CancellationToken cancellationToken)
    {
        await foreach (
            var notice in bulletin.WatchAsync(
                BulletinTopic.OfFleet(new AgentId(_local.Settings.Name), BulletinKind.Config),
                cancellationToken
            )
        )
        {
            using var held = await _changing.EnterAsync(cancellationToken);
            await (ConfigRequest.Is(notice.Json) ? AnswerAsync(bulletin, notice.Topic, cancellationToken) : changed(Take(notice)));
        }
    }

    /// <summary>Merges each new local configuration with the topic's text, until cancelled.</summary>
    /// <param name="locals">Configurations without faults.</param>
    /// <param name="changed">Receives each new effective configuration.</param>
    /// <param name="cancellationToken">Stops the loop.</param>
    public async Task FollowAsync(
        ChannelReader<AgentConfiguration> locals,
        Func<TopicConfiguration, Task> changed,
        CancellationToken cancellationToken
    )
    {
        await foreach (var next in locals.ReadAllAsync(cancellationToken))
        {
            using var held = await _changing.EnterAsync(cancellationToken);
            _local = next;
            Present = Present with { Configuration = TopicConfiguration.Of(_local, _started, _policy, Present.Text).Configuration };
            await changed(Present);
        }
    }

    /// <summary>Applies one message of the topic, or records why it is rejected. Returns <see cref="Present"/>.</summary>
    public TopicConfiguration Take(Bulletin notice)
    {
        notice = KeptSignature()?.Recognize(notice) ?? notice;
        if ((Fault(notice) ?? StampFault(notice)) is { } fault)
        {
            // The last text stays in force, and the agent's retained state reports the reason.
            var others = Present.Report.Refused.Where(key => key.Key != TopicConfiguration.Whole);
            Present = Present with { Report = Present.Report with { Refused = [.. others, new(TopicConfiguration.Whole, fault)] } };
        }
        else
        {
            _stamp = ConfigStamp.Of(notice.Json) ?? _stamp;
            var next = TopicConfiguration.Of(_local, _started, _policy, notice.Json, Present.Text);
            string[] removed = [.. Present.Configuration.Items.Except(next.Configuration.Items).Take(MaxRemoved)];
            Present = next with { Report = next.Report with { Removed = removed.Length > 0 ? removed : null } };
            KeepOnDisk(notice.Signature);
        }

        return Present;
    }

    private async Task AnswerAsync(IBulletin bulletin, BulletinTopic asked, CancellationToken cancellationToken)
    {
        var answer = new AgentEvent { Event = ConfigRequest.Answer, Config = Encoding.UTF8.GetString(Present.Text.Span) };
        try
        {
            await bulletin.PostAsync(
                asked with
                {
                    Kind = BulletinKind.Event,
                },
                FleetJson.Write(answer, FleetJson.Default.AgentEvent),
                cancellationToken
            );
        }
        catch (ChannelException)
        {
            // The tool reports that no answer has come.
        }
    }

    private string? StampFault(Bulletin notice) =>
        ConfigStamp.Of(notice.Json) < _stamp
            ? $"it is older than the text in force, as after a restored broker; to go back on purpose, publish it without {ConfigStamp.Key}"
            : null;

    // The highest number of a signed text is stored on disk, so that a replayed older text is detected.
    private string? Fault(Bulletin notice)
    {
        if (notice.Json.Length > BulletinTopic.MaximumConfigBytes)
        {
            return $"it has {notice.Json.Length} bytes, and an agent reads at most {BulletinTopic.MaximumConfigBytes}";
        }

        var senders = _rules.Present;
        if (!senders.RequireSigned)
        {
            return null;
        }

        var signer = notice.Signature?.Signer ?? string.Empty;
        return notice.Json.IsEmpty ? "the policy requires signed configuration; to return to the local one, sign {}"
            : senders.SignatureFault(notice.Signature, signer) is { } fault ? fault
            : !senders.MayOperate(signer) ? $"it is signed by '{signer}', which is not an operator in the policy"
            // The signature was checked above, so it is not null.
            : notice.Signature!.Number < KeptNumber() ? "it is older than the last one"
            : null;
    }

    // A number is the time of its signature. So the time of a damaged file still keeps older texts out.
    private long KeptNumber() =>
        DurableFile.ReadIfThere(_numberFile) is not { } text ? 0
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number
        : new DateTimeOffset(File.GetLastWriteTimeUtc(_numberFile)).AddMinutes(-1).ToUnixTimeMilliseconds();

    private AcceptedSignature? KeptSignature() =>
        Encoding.UTF8.GetString(DurableFile.ReadIfThere(_signatureFile) ?? []).Split(' ', 2) is [var hash, var signer]
            ? new(signer, hash)
            : null;

    private void KeepSignature(NoticeSignature? signature)
    {
        if (signature is { Signer: { } signer } && _rules.Present.MayOperate(signer) && signature.Hash != KeptSignature()?.Hash)
        {
            DurableFile.Write(_signatureFile, new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes($"{signature.Hash} {signer}")));
        }
    }

    private void KeepNumber(NoticeSignature? signature)
    {
        if (signature is { Signer: { } signer, Number: var number } && _rules.Present.MayOperate(signer) && number > KeptNumber())
        {
            DurableFile.Write(
                _numberFile,
                new ReadOnlySequence<byte>(Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture)))
            );
        }
    }

    // If the disk is full, the text still applies, and the broker sends it again at the next start.
    private void KeepOnDisk(NoticeSignature? signature)
    {
        try
        {
            KeepPrevious();
            Keep(Present.Text);
            KeepStamp();
            KeepNumber(signature);
            KeepSignature(signature);
        }
        catch (StateException exception)
        {
            Present = Present with
            {
                Report = Present.Report with
                {
                    Refused =
                    [
                        .. Present.Report.Refused,
                        new(
                            TopicConfiguration.Whole,
                            $"it is in force, but could not be stored for a start without the broker: {exception.Message}"
                        ),
                    ],
                },
            };
        }
    }

    private static string FileOf(AgentSettings settings) => Path.Combine(settings.State, "config.json");

    private void KeepPrevious()
    {
        if (
            ConfigStamp.With(DurableFile.ReadIfThere(_file), null) is { Length: > 0 } previous
            && !previous.SequenceEqual(ConfigStamp.With(Present.Text, null))
        )
        {
            var path = Path.Combine(_local.Settings.State, "config.previous.json");
            DurableFile.Write(path, new ReadOnlySequence<byte>(previous));
            Replaced(path);
        }
    }

    private void KeepStamp()
    {
        if (_stamp != ConfigStamp.Of(DurableFile.ReadIfThere(_stampFile)))
        {
            DurableFile.Write(_stampFile, new ReadOnlySequence<byte>(ConfigStamp.With("{}"u8.ToArray(), _stamp)));
        }
    }

    private void Keep(ReadOnlyMemory<byte> json)
    {
        if (json.IsEmpty)
        {
            DurableFile.TryDelete(_file);
        }
        else
        {
            DurableFile.Write(_file, new ReadOnlySequence<byte>(json));
        }
    }
}
