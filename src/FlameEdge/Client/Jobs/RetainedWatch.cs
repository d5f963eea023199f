using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Jobs;

/// <summary>
/// Merges the messages of several topics into one stream. Some brokers (RabbitMQ) send no retained messages for a wildcard. The watch
/// therefore asks the controller for the names that it knows, and reads those topics one by one.
/// </summary>
internal sealed class RetainedWatch(IBulletin bulletin, AgentId self, AgentId controller, TimeProvider time)
{
    // Each name costs a subscription for a moment.
    private const int ReadAtOnce = 16;
    private const int MaxNames = 65_536;
    private static readonly TimeSpan s_readTimeout = TimeSpan.FromSeconds(2);

    // The subscriptions must be active before the answer arrives, and a controller may still be starting.
    private static readonly TimeSpan[] s_askAfter = [TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(2)];

    private readonly Channel<Bulletin> _merged = Channel.CreateBounded<Bulletin>(1024);
    private readonly Dictionary<BulletinTopic, Bulletin> _last = [];
    private readonly HashSet<BulletinTopic> _asked = [];
    private readonly Channel<BulletinTopic> _names = Queues.DropNewest<BulletinTopic>(MaxNames, "notices");
    private volatile bool _isAnswered;

    /// <summary>Waits for the next reconnect, after which the watch asks for the names again; null to ask only at the start.</summary>
    public Func<CancellationToken, Task>? UntilReconnectedAsync { get; init; }

    /// <summary>How long the broker took to answer. After this time it has started to send the retained messages.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>The agents that the controller has reported as lost so far.</summary>
    public HashSet<string> Lost { get; } = new(StringComparer.Ordinal);

    /// <summary>The agents that the controller has reported as drained so far.</summary>
    public HashSet<string> Drained { get; } = new(StringComparer.Ordinal);

    /// <summary>True once the controller has sent a listing.</summary>
    public bool HasListing { get; private set; }

    /// <summary>Streams messages until cancelled. A retained message is passed on only if it has changed.</summary>
    /// <param name="onActivity">
    /// Called when the broker has answered, then for the first message of each retained topic and for each answer of the controller.
    /// </param>
    public async IAsyncEnumerable<Bulletin> RunAsync(
        IReadOnlyList<BulletinTopic> topics,
        Action onActivity,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var tasks = new TaskGroup(error => _merged.Writer.TryComplete(error), cancellationToken);
        var open = Start(tasks, topics, onActivity);
        await foreach (var notice in _merged.Reader.ReadAllAsync(cancellationToken))
        {
            if (
                notice.Topic is { Job: null, Kind: BulletinKind.Event }
                && FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing) is { } listing
            )
            {
                ReportActivity();
                TakeListing(listing, open);
            }
            else if (notice.Topic.IsRetained && !_last.ContainsKey(notice.Topic))
            {
                ReportActivity();
            }

            if (topics.Any(topic => topic.Covers(notice.Topic)) && IsNews(notice))
            {
                yield return notice;
            }
        }

        void ReportActivity()
        {
            if (_isAnswered)
            {
                onActivity();
            }
        }
    }

    // Returns the topics with wildcards, whose names the controller must list.
    private List<BulletinTopic> Start(TaskGroup tasks, IReadOnlyList<BulletinTopic> topics, Action onActivity)
    {
        // A controller does not list which agent reports the rounds of a job.
        var open = topics
            .Where(static topic => topic is { IsRetained: true, Agent: null, Kind: not BulletinKind.Round })
            .Where(static topic => topic.Job is null || topic == BulletinTopic.AnyJob(topic.Kind))
            .ToList();
        foreach (var topic in open.Count > 0 ? [.. topics, BulletinTopic.OfFleet(controller, BulletinKind.Event)] : topics)
        {
            tasks.AddOnPool(token => PumpAsync(topic, token));
        }

        for (var reader = 0; open.Count > 0 && reader < ReadAtOnce; reader++)
        {
            tasks.Add(ReadAsync);
        }

        tasks.Add(token => AskAsync(open.Count > 0, onActivity, token));
        if (open.Count > 0 && UntilReconnectedAsync is { } untilReconnected)
        {
            tasks.Add(token => AskAgainAsync(untilReconnected, token));
        }

        return open;
    }

    // RabbitMQ ends the connection over a question that it forbids, so only a watch that has had an answer asks again.
    private async Task AskAgainAsync(Func<CancellationToken, Task> untilReconnected, CancellationToken cancellationToken)
    {
        while (true)
        {
            await untilReconnected(cancellationToken);
            if (HasListing)
            {
                await AskAsync(hasQuestion: true, static () => { }, cancellationToken);
            }
        }
    }

    private bool IsNews(Bulletin notice)
    {
        if (
            notice.Topic.IsRetained
            && _last.TryGetValue(notice.Topic, out var known)
            && known.Json.Span.SequenceEqual(notice.Json.Span)
            && known.IsInDoubt == notice.IsInDoubt
        )
        {
            return false;
        }

        _last[notice.Topic] = notice;
        return true;
    }

    private void TakeListing(FleetListing listing, List<BulletinTopic> open)
    {
        HasListing = true;
        Lost.UnionWith(listing.Lost ?? []);
        Drained.UnionWith(listing.Drained ?? []);
        foreach (var topic in open)
        {
            var named = topic.Job is null
                ? listing.Agents.Select(agent => BulletinTopic.OfFleet(new AgentId(agent), topic.Kind))
                : listing.Jobs.Select(job => BulletinTopic.OfJob(new JobId(job), controller, topic.Kind));
            foreach (var name in named.Where(name => !_last.ContainsKey(name) && _asked.Add(name)))
            {
                _names.Writer.TryWrite(name);
            }
        }
    }

    // The broker acknowledges a message that follows the subscriptions, whether the message is allowed or not.
    private async Task AskAsync(bool hasQuestion, Action onActivity, CancellationToken cancellationToken)
    {
        var message = hasQuestion
            ? FleetJson.Write(new FleetQuestion { Ask = "listing" }, FleetJson.Default.FleetQuestion)
            : "{\"event\":\"look\"}"u8.ToArray();
        foreach (var pause in hasQuestion ? s_askAfter : s_askAfter[..1])
        {
            await UntilCancelledAsync(
                async () =>
                {
                    await Task.Delay(pause, time, cancellationToken);
                    var start = time.GetTimestamp();
                    await bulletin.PostAsync(BulletinTopic.OfFleet(self, BulletinKind.Event), message, cancellationToken);
                    RoundTrip = time.GetElapsedTime(start);
                },
                cancellationToken
            );
            if (!_isAnswered && !cancellationToken.IsCancellationRequested)
            {
                _isAnswered = true;
                onActivity();
            }
        }
    }

    private Task PumpAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
        UntilCancelledAsync(
            async () =>
            {
                await foreach (var notice in bulletin.WatchAsync(topic, cancellationToken))
                {
                    await _merged.Writer.WriteAsync(notice, cancellationToken);
                }
            },
            cancellationToken
        );

    private Task ReadAsync(CancellationToken cancellationToken) =>
        UntilCancelledAsync(
            async () =>
            {
                await foreach (var name in _names.Reader.ReadAllAsync(cancellationToken))
                {
                    if (await bulletin.ReadAsync(name, s_readTimeout, cancellationToken) is { } notice)
                    {
                        await _merged.Writer.WriteAsync(notice, cancellationToken);
                    }
                }
            },
            cancellationToken
        );

    // A client that may not ask, or may not read one topic, still receives the other topics.
    private static async Task UntilCancelledAsync(Func<Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await work();
        }
        catch (Exception exception)
            when (exception is ChannelException || (exception is OperationCanceledException && cancellationToken.IsCancellationRequested))
        {
            // Access was denied, or the watch has ended.
        }
    }
}
