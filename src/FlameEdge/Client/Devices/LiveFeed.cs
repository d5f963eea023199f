using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>Streams what agents report about live data: all devices first, then those that change.</summary>
/// <param name="live">The source of the devices' messages.</param>
/// <param name="bulletin">The source of the agents' alive messages.</param>
/// <param name="self">This client. Its own alive message shows that the broker has answered.</param>
/// <param name="isShown">Selects the agents whose devices are included.</param>
internal sealed class LiveFeed(ILiveBoard live, IBulletin bulletin, AgentId self, Predicate<AgentId> isShown, TimeProvider time)
{
    private const int Capacity = 4096;

    // Retained messages arrive in one burst after a subscription. A pause of this length marks the end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(400);

    // Some brokers send no retained messages for wildcards, not even this client's own alive message.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(3);

    private static readonly LiveKind[] s_kinds = [LiveKind.State, LiveKind.Alarm, LiveKind.Question, LiveKind.Refusal];

    private readonly LivePicture _picture = new();
    private readonly Channel<(LiveMessage? Message, Bulletin? Sign)> _news = Channel.CreateBounded<(LiveMessage?, Bulletin?)>(Capacity);

    /// <summary>Finds the devices on a broker that sends no retained messages for wildcards; null to skip that search.</summary>
    public DeviceFinder? Finder { get; init; }

    /// <summary>Streams all devices in one batch, then each change, until cancelled. Call it only once.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker does not let this program read.</exception>
    public async IAsyncEnumerable<IReadOnlyCollection<DeviceReading>> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var pumps = new TaskGroup(error => _news.Writer.TryComplete(error), cancellationToken);
        pumps.Add(token => PumpAsync(MessagesAsync(token), token));
        pumps.Add(token => PumpAsync(SignsAsync(token), token));
        var hasRetained = Finder?.IsInProfile != true && await GatherAsync(cancellationToken);
        if (!hasRetained && Finder is { } finder)
        {
            pumps.Add(finder.RunAsync);
            foreach (var seen in _picture.Devices)
            {
                finder.Track(seen.Id);
            }

            await TaskGroup.RunAsync(cancellationToken, TakeAllAsync, finder.Found.WaitAsync);
        }

        yield return [.. _picture.Devices];
        await foreach (var item in _news.Reader.ReadAllAsync(cancellationToken))
        {
            if (Take(item) is { Count: > 0 } changed)
            {
                yield return changed;
            }
        }
    }

    private async Task TakeAllAsync(CancellationToken cancellationToken)
    {
        await foreach (var item in _news.Reader.ReadAllAsync(cancellationToken))
        {
            Take(item);
        }
    }

    // Returns false if the broker has not sent this client's own retained alive message.
    private async Task<bool> GatherAsync(CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(s_longestSilence, time, cancellationToken);
        var hasAnswered = false;
        try
        {
            await foreach (var item in _news.Reader.ReadAllAsync(deadline.Token))
            {
                Take(item);
                hasAnswered |= item.Sign?.Topic.Agent == self;
                if (hasAnswered && item.Message is null or { IsRetained: true })
                {
                    deadline.Restart(s_quiet);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // No more retained messages have arrived.
        }

        return hasAnswered;
    }

    private IReadOnlyList<DeviceReading> Take((LiveMessage? Message, Bulletin? Sign) item) =>
        item switch
        {
            { Message: { } message } => IsName(message.Topic) && isShown(message.Topic.Agent) ? Take(message) : [],
            { Sign: { Topic.Agent: { } agent } sign } => _picture.Take(agent, SenderStates.Of(sign)),
            _ => [],
        };

    private IReadOnlyList<DeviceReading> Take(LiveMessage message)
    {
        if (Finder is { IsNeeded: true } finder && !message.Payload.IsEmpty && message.Topic.IsRetained)
        {
            finder.Track(DeviceId.Of(message.Topic));
        }

        return _picture.Take(message) is { } device ? [device] : [];
    }

    // Agents publish only under safe names.
    private static bool IsName(LiveTopic topic) =>
        SafeName.IsSafe(topic.Agent.Value) && SafeName.IsSafe(topic.Dataset) && SafeName.IsSafe(topic.Device);

    private async IAsyncEnumerable<(LiveMessage?, Bulletin?)> MessagesAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var message in live.WatchAsync(Finder?.Only, s_kinds, cancellationToken))
        {
            yield return (message, null);
        }
    }

    private async IAsyncEnumerable<(LiveMessage?, Bulletin?)> SignsAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var sign in bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Alive), cancellationToken))
        {
            yield return (null, sign);
        }
    }

    private async Task PumpAsync(IAsyncEnumerable<(LiveMessage?, Bulletin?)> source, CancellationToken cancellationToken)
    {
        await foreach (var item in source)
        {
            await _news.Writer.WriteAsync(item, cancellationToken);
        }
    }
}
