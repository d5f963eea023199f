using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>Reports when a member's certificate ends, and asks for the next one when half of its life is over.</summary>
/// <remarks>It only stores the new certificate. <see cref="CredentialsWatch"/> then connects with it.</remarks>
internal sealed partial class CertificateRenewal(MqttSession session, Credentials credentials, NoticeSigner signer, RenewedFiles files)
{
    /// <summary>How long the member waits for its own message to come back.</summary>
    public static readonly TimeSpan LongestEcho = TimeSpan.FromSeconds(8);

    // Brokers lose retained messages, and an authority may start later. So a request is sent a dozen times or more.
    private const int RepeatsPerLife = 24;
    private const int MaxProblems = 16;
    private static readonly TimeSpan s_longestPause = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_shortestPause = TimeSpan.FromSeconds(1);

    private readonly string _name = session.Agent.Value;
    private readonly CertificateTopics _topics = new(session.Options.Prefix);
    private readonly TimeProvider _time = session.Time;
    private readonly ILogger _logger = session.Logger;
    private readonly HashSet<string> _logged = [];
    private string? _problem;
    private bool _mayRead;

    private string RightsProblem =>
        $"the broker does not let {_name} write {_topics.NoteOf(_name)} and read {_topics.To(_name)}; "
        + "write the rights again with 'flame-edge topology acl' or 'flame-edge fleet init'";

    /// <summary>Runs until it is cancelled. It begins again whenever the files change.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var stamp = credentials.Stamp();
            _logged.Clear();
            _problem = null;
            await TaskGroup.RunAsync(cancellationToken, KeepAsync, token => UntilChangedAsync(stamp, token));
        }
    }

    private async Task UntilChangedAsync(string stamp, CancellationToken cancellationToken)
    {
        do
        {
            await Task.Delay(session.Options.CredentialsCheck, _time, cancellationToken);
        } while (credentials.Stamp() == stamp);
    }

    private async Task KeepAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var life = credentials.Life();
            var untilDue = life?.UntilRenewal(_time.GetUtcNow()) ?? s_longestPause;
            var isDue = untilDue <= TimeSpan.Zero;
            var wanted = life is not null && isDue ? life.Length / RepeatsPerLife : untilDue;
            var pause =
                wanted < s_shortestPause ? s_shortestPause
                : wanted > s_longestPause ? s_longestPause
                : wanted;
            await Deadline.TryAsync(pause, _time, token => TurnAsync(life, isDue, token), cancellationToken);
        }
    }

    // Posts the note or a request, then waits until the caller's timeout.
    private async Task TurnAsync(CertificateLife? life, bool isDue, CancellationToken cancellationToken)
    {
        if (life is not null)
        {
            var note = new CertificateNote(life.From, life.Until);
            try
            {
                if (!isDue || !await AskAsync(note, cancellationToken))
                {
                    await PostAsync(note, cancellationToken);
                }
            }
            catch (ChannelException)
            {
                Report(RightsProblem);
            }
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);
    }

    // Returns false if the member cannot send the request, or cannot store the answer.
    private async Task<bool> AskAsync(CertificateNote note, CancellationToken cancellationToken)
    {
        try
        {
            using var present = credentials.Certificate()!; // Only members with a certificate renew.
            if (!NoticeSigner.CanSign(present))
            {
                Report("its key is not an ECDSA key on the curve P-256, so it cannot sign a request; replace the files by hand");
                return false;
            }

            using var pending = new PendingRenewal(files, present);
            note = note with { Request = pending.Request };
            if (!_mayRead && !await FindRightsAsync(cancellationToken))
            {
                Report(RightsProblem);
                return false;
            }

            // Sign the request before listening, because a retained answer may replace the certificate at once.
            var request = MessageOf(note);
            await TaskGroup.RunAsync(cancellationToken, token => ListenAsync(pending, note, token), token => WaitAsync(request, token));
            return true;
        }
        catch (Exception exception) when (exception is StateException or CredentialsException)
        {
            Report(exception.Message);
            return false;
        }
    }

    // Tests the read right on a separate connection. Without the right, mosquitto grants the subscription but delivers nothing, and other
    // brokers disconnect.
    private async Task<bool> FindRightsAsync(CancellationToken cancellationToken)
    {
        var echo = new Wakeup();
        await session.Short.ListenAsync("cert", [_topics.To(_name)], _ => echo.Send(), EchoAsync, cancellationToken);
        if (_mayRead)
        {
            _problem = null;
        }

        return _mayRead;

        async Task EchoAsync(CancellationToken token)
        {
            // Only this topic is one that a member may both write and read.
            await session.PublishAsync(_topics.Of(_name, _name), ReadOnlyMemory<byte>.Empty, retain: true, token);
            _mayRead = await echo.WaitAsync(LongestEcho, _time, token);
        }
    }

    private async Task WaitAsync(byte[] request, CancellationToken cancellationToken)
    {
        await PostAsync(request, cancellationToken);
        await Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);
    }

    // Ends when the new certificate is stored.
    private async Task ListenAsync(PendingRenewal pending, CertificateNote note, CancellationToken cancellationToken)
    {
        await foreach (var message in session.Own.WatchAsync([_topics.To(_name)], cancellationToken))
        {
            var answer = RenewalJson.Read(message.Payload.Span, RenewalJson.Default.CertificateAnswer);
            if (answer?.Key != pending.Key || _topics.SenderOf(message.Topic) is not { } sender)
            {
                continue;
            }

            var problem = $"{sender} refuses it: {RenewalJson.Plain(answer.Refusal ?? "no reason given")}";
            if (answer.Certificate is { } certificate)
            {
                // Renewal needs a file of authorities, so they are not null.
                if (pending.Accept(certificate, credentials.Authorities()!, _time) is not { } fault)
                {
                    LogRenewed(sender, files.Pair);
                    return;
                }

                problem = $"the certificate that {sender} sent {fault}";
            }

            if (Report(problem))
            {
                await PostAsync(note, cancellationToken);
            }
        }
    }

    private Task PostAsync(CertificateNote note, CancellationToken cancellationToken) => PostAsync(MessageOf(note), cancellationToken);

    private Task PostAsync(byte[] message, CancellationToken cancellationToken) =>
        session.PublishAsync(_topics.NoteOf(_name), message, retain: true, cancellationToken);

    private byte[] MessageOf(CertificateNote note)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(
            note with
            {
                Problem = _problem is null ? null : RenewalJson.Plain(_problem),
            },
            RenewalJson.Default.CertificateNote
        );
        return note.Request is null ? json : signer.Sign(CertificateTopics.PlaceOf(_name), json) ?? json;
    }

    // True if the problem is new.
    private bool Report(string problem)
    {
        _problem = problem;
        if (_logged.Count == MaxProblems || !_logged.Add(problem))
        {
            return false;
        }

        LogProblem(_name, problem);
        return true;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Sender} has renewed the certificate; the new one is in {File}.")]
    private partial void LogRenewed(string sender, string file);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Name} gets no new certificate: {Problem}.")]
    private partial void LogProblem(string name, string problem);
}
