using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Sites;

/// <summary>The board of monitors that must not wait for the fleet's broker. It queues their posts, and sends them when it can.</summary>
/// <param name="fleet">Completes at the first connection to the fleet's broker.</param>
/// <param name="log">Receives a line for each message that the broker refuses.</param>
internal sealed class DistantBoard(Task<MqttSession> fleet, TopicScheme topics, Action<string> log) : ILiveBoard
{
    private const int MaxEvents = 64;
    private readonly WaitingPosts _waiting = new();
    private readonly Wakeup _added = new();
    private readonly Channel<byte[]> _events = Queues.DropOldest<byte[]>(MaxEvents, "refusal events");
    private volatile MqttSession? _session;
    private volatile bool _isEnding;

    private int Connection => _session?.Control.ConnectionNumber ?? 0;

    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        topic.RequirePostable(payload);

        // Programs act on a picture's class at once, so an old one must not reach them.
        int? connection = topic.Kind == LiveKind.Class ? Connection : null;
        return connection == 0 ? DropAsync(MqttLiveBoard.LateClasses) : AddAsync(topic, payload.ToArray(), connection);
    }

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => AddAsync(topic, null);

    /// <summary>Queues an event of the agent.</summary>
    public Task PostEventAsync(byte[] json, CancellationToken cancellationToken) =>
        _events.Writer.WriteAsync(json, cancellationToken).AsTask();

    /// <inheritdoc/>
    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent,
        IReadOnlyList<LiveKind> kinds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var session = await fleet.WaitAsync(cancellationToken);
        await foreach (var message in session.Live.WatchAsync(agent, kinds, cancellationToken))
        {
            yield return message;
        }
    }

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => topics.Live(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => topics.Alive(agent);

    /// <summary>Sends until cancelled, or until no post waits after <see cref="End"/>.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var session = await fleet.WaitAsync(cancellationToken);
        _session = session;
        await TaskGroup.RunAsync(cancellationToken, token => SendPostsAsync(session.Live, token), token => SendEventsAsync(session, token));
    }

    /// <summary>Records that no more posts follow.</summary>
    public void End()
    {
        _isEnding = true;
        _added.Send();
    }

    private static Task DropAsync(string why)
    {
        Queues.CountDrop("monitors");
        return Task.FromException(new ChannelException(why));
    }

    private Task AddAsync(LiveTopic topic, byte[]? payload, int? connection = null)
    {
        if (!_waiting.TryAdd(topic, payload, connection))
        {
            return DropAsync("too many messages wait for the fleet's broker; check the line to it");
        }

        _added.Send();
        return Task.CompletedTask;
    }

    private async Task SendPostsAsync(ILiveBoard board, CancellationToken cancellationToken)
    {
        var isLast = false;
        while (!isLast)
        {
            await _added.WaitAsync(cancellationToken);
            isLast = _isEnding;
            while (_waiting.Take() is { Count: > 0 } posts)
            {
                await Task.WhenAll(posts.Select(post => ReportingAsync(SendAsync(post))));
            }
        }

        Task SendAsync(WaitingPost post) =>
            post.Connection is { } only && only != Connection ? DropAsync(MqttLiveBoard.LateClasses)
            : post.Payload is null ? board.ClearAsync(post.Topic, cancellationToken)
            : board.PostAsync(post.Topic, post.Payload, cancellationToken);
    }

    private async Task SendEventsAsync(MqttSession session, CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(session.Agent, BulletinKind.Event);
        await foreach (var json in _events.Reader.ReadAllAsync(cancellationToken))
        {
            await ReportingAsync(session.Bulletin.PostAsync(topic, json, cancellationToken));
        }
    }

    private async Task ReportingAsync(Task sending)
    {
        try
        {
            await sending;
        }
        catch (ChannelException error)
        {
            log($"a message of the monitors does not reach the fleet: {error.Message}");
        }
    }
}
