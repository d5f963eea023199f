using System.Buffers;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>
/// Sends and receives messages about live data. It uses the control connection, so that the broker stores answers for an offline agent.
/// </summary>
internal sealed class MqttLiveBoard : ILiveBoard
{
    /// <summary>Why the class of a picture or clip is dropped.</summary>
    public const string LateClasses = "the classes of single messages are not kept while the fleet's broker is away";

    // The retained messages of all devices come at once after a subscription.
    private const int Capacity = 65_536;
    private static readonly LiveKind[] s_requests = [LiveKind.Answer, LiveKind.Command];
    private readonly Lock _gate = new();
    private readonly List<Reader> _readers = [];
    private readonly MqttSession _session;
    private readonly HeldRequests _held;
    private readonly StoredRequests? _stored;
    private readonly LineCuts _cuts;

    /// <summary>Loads the stored requests that the agent's last run has not handled.</summary>
    public MqttLiveBoard(MqttSession session, TimeProvider time)
    {
        _session = session;
        _held = new(session.Logger);
        _stored = session.Options.RequestFolder is { } folder ? new(folder, time, session.Logger) : null;
        foreach (var request in _stored?.Load(session.Agent) ?? [])
        {
            _held.Add(request);
        }

        _cuts = new(time, session.Options is { RequestFolder: { } place, IsCluster: false } ? new(place, time) : null);
    }

    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        topic.RequirePostable(payload);
        return topic.IsRetained ? _session.RetainAsync(TextOf(topic), payload.ToArray(), cancellationToken)
            : topic.Kind == LiveKind.Class ? PostClassAsync(topic, payload, cancellationToken)
            : _session.Control.PublishAsync(TextOf(topic), payload, retain: false, cancellationToken);
    }

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => _session.ClearAsync(TextOf(topic), cancellationToken);

    /// <inheritdoc/>
    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent,
        IReadOnlyList<LiveKind> kinds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var reader = Add(agent, kinds);
        var isRefused = false;
        string[] bridge = [];
        try
        {
            try
            {
                await _session.Control.SubscribeAsync(FiltersOf(agent, kinds), cancellationToken);
            }
            catch (ChannelException)
            {
                isRefused = true;
                throw;
            }

            if (kinds.Any(kind => IsRequest(agent, kind)))
            {
                bridge = [AliveTextOf(TopicScheme.Bridge)];
                bridge = await FollowBridgeAsync(bridge, cancellationToken);
            }

            await foreach (var message in reader.Messages.Reader.ReadAllAsync(cancellationToken))
            {
                yield return message;
            }
        }
        finally
        {
            Remove(reader);

            // Keep the subscriptions to requests, because without them the broker stores no requests for an offline agent.
            var ended = isRefused ? kinds : kinds.Where(kind => !IsRequest(agent, kind));
            await _session.Control.UnsubscribeAsync([.. FiltersOf(agent, ended), .. bridge], CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => _session.Topics.Live(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => _session.Topics.Alive(agent);

    /// <summary>Passes a message to the readers of its kind. A request for this agent is held until there is such a reader.</summary>
    public void Take(LiveTopic topic, MqttApplicationMessage message)
    {
        var isRequest = !message.Retain && IsRequest(topic.Agent, topic.Kind);

        // Copy the payload, because the client reuses its buffer.
        LiveMessage Copy() => new(topic, message.Payload.ToArray()) { IsRetained = message.Retain, LongestWait = _cuts.LongestWait };

        lock (_gate)
        {
            NoteCut();

            // The connection acknowledges a message only after this call, so a request is always stored at the broker or on disk.
            var taken = isRequest ? _stored?.Add(Copy()) : null;
            var wanting = _readers.FindAll(reader => reader.Wants(topic));
            foreach (var reader in wanting)
            {
                reader.Messages.Writer.TryWrite(taken ??= Copy());
            }

            if (isRequest && wanting.Count == 0)
            {
                _held.Add(taken ?? Copy());
            }
        }
    }

    /// <summary>Notes the end of a cut while the connection is restored. A broker sends stored requests before that is complete.</summary>
    public void NoteCut()
    {
        lock (_gate)
        {
            if (!_session.Control.IsConnected && !_session.Options.IsCluster)
            {
                _cuts.End(_session.Control.Lasted);
            }
        }
    }

    /// <inheritdoc cref="LineCuts.Lose"/>
    public void NoteLoss()
    {
        lock (_gate)
        {
            _cuts.Lose();
        }
    }

    /// <inheritdoc cref="LineCuts.Connect"/>
    public void NoteConnection()
    {
        lock (_gate)
        {
            _cuts.Connect();
        }
    }

    /// <inheritdoc cref="LineCuts.TakeBridge"/>
    public void TakeBridge(ReadOnlySpan<byte> sign)
    {
        lock (_gate)
        {
            _cuts.TakeBridge(sign);
        }
    }

    // Returns the filters that stay in use.
    private async Task<string[]> FollowBridgeAsync(string[] filters, CancellationToken cancellationToken)
    {
        try
        {
            await _session.Control.SubscribeAsync(filters, cancellationToken);
            return filters;
        }
        catch (ChannelException)
        {
            // Commands must also work with rights that leave out this topic.
            await _session.Control.UnsubscribeAsync(filters, CancellationToken.None);
            return [];
        }
    }

    // Programs act on a picture's class at once, so it never waits for another connection.
    private async Task PostClassAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        if (!await _session.Control.TryPublishNowAsync(TextOf(topic), payload, retain: false, cancellationToken))
        {
            Queues.CountDrop("monitors");
            throw new ChannelException(LateClasses);
        }
    }

    private bool IsRequest(AgentId? agent, LiveKind kind) => agent == _session.Agent && s_requests.Contains(kind);

    private string[] FiltersOf(AgentId? agent, IEnumerable<LiveKind> kinds) =>
        [.. kinds.Select(kind => _session.Topics.AnyLive(agent, kind))];

    private Reader Add(AgentId? agent, IReadOnlyList<LiveKind> kinds)
    {
        var reader = new Reader(agent, kinds, Queues.DropOldest<LiveMessage>(Capacity, "monitors"));
        lock (_gate)
        {
            _readers.Add(reader);
            foreach (var request in agent == _session.Agent ? _held.Take(kinds) : [])
            {
                reader.Messages.Writer.TryWrite(request);
            }
        }

        return reader;
    }

    private void Remove(Reader reader)
    {
        lock (_gate)
        {
            _readers.Remove(reader);
            while (reader.Messages.Reader.TryRead(out var unread))
            {
                if (
                    !unread.IsRetained
                    && IsRequest(reader.Agent, unread.Topic.Kind)
                    && !_readers.Exists(other => other.Wants(unread.Topic))
                )
                {
                    _held.Add(unread);
                }
            }
        }
    }

    private sealed record Reader(AgentId? Agent, IReadOnlyList<LiveKind> Kinds, Channel<LiveMessage> Messages)
    {
        public bool Wants(LiveTopic topic) =>
            (Agent is null || Agent == topic.Agent || topic.Kind == LiveKind.HomeAssistant) && Kinds.Contains(topic.Kind);
    }
}
