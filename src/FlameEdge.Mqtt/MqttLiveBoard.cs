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

/// <summary>Messages about live data over a session's control connection, which keeps answers for an agent that is away.</summary>
internal sealed class MqttLiveBoard(MqttSession session) : ILiveBoard
{
    private const int Capacity = 4096;
    private static readonly LiveKind[] Requests = [LiveKind.Answer, LiveKind.Command];
    private readonly Lock gate = new();
    private readonly List<Reader> readers = [];
    private readonly HeldRequests held = new(session.Logger);

    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        topic.RequirePostable(payload);
        return topic.IsRetained
            ? session.RetainAsync(TextOf(topic), payload.ToArray(), cancellationToken)
            : session.Control.PublishAsync(TextOf(topic), payload, retain: false, cancellationToken);
    }

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => session.ClearAsync(TextOf(topic), cancellationToken);

    /// <inheritdoc/>
    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent, IReadOnlyList<LiveKind> kinds, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var reader = Add(agent, kinds);
        var isRefused = false;
        try
        {
            try
            {
                await session.Control.SubscribeAsync(FiltersOf(agent, kinds), cancellationToken);
            }
            catch (ChannelException)
            {
                isRefused = true;
                throw;
            }

            await foreach (var message in reader.Messages.Reader.ReadAllAsync(cancellationToken))
            {
                yield return message;
            }
        }
        finally
        {
            Remove(reader);

            // The broker keeps requests for an agent that is away only while it is subscribed to them.
            var ended = isRefused ? kinds : kinds.Where(kind => !IsRequest(agent, kind));
            await session.Control.UnsubscribeAsync(FiltersOf(agent, ended), CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => session.Topics.Live(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => session.Topics.Alive(agent);

    /// <summary>Gives a message to those who watch its kind. A request for this agent waits until there is such a reader.</summary>
    public void Take(LiveTopic topic, MqttApplicationMessage message)
    {
        // Copied: the client reuses its buffer.
        LiveMessage Copy() => new(topic, message.Payload.ToArray()) { IsRetained = message.Retain };

        lock (gate)
        {
            LiveMessage? taken = null;
            foreach (var reader in readers.Where(reader => reader.Wants(topic)))
            {
                reader.Messages.Writer.TryWrite(taken ??= Copy());
            }

            if (taken is null && !message.Retain && IsRequest(topic.Agent, topic.Kind))
            {
                held.Add(Copy());
            }
        }
    }

    /// <summary>Removes and returns the answers and commands that no monitor has read.</summary>
    public IReadOnlyList<LiveMessage> TakeUnread()
    {
        lock (gate)
        {
            return held.Take(Requests);
        }
    }

    /// <summary>Puts the unread requests of an earlier run before those that wait. Call it before monitors listen.</summary>
    public void PutBack(IEnumerable<LiveMessage> unread)
    {
        lock (gate)
        {
            foreach (var request in unread.Concat(held.Take(Requests)))
            {
                held.Add(request);
            }
        }
    }

    private bool IsRequest(AgentId? agent, LiveKind kind) => agent == session.Agent && Requests.Contains(kind);

    private string[] FiltersOf(AgentId? agent, IEnumerable<LiveKind> kinds) =>
        [.. kinds.Select(kind => session.Topics.AnyLive(agent, kind))];

    private Reader Add(AgentId? agent, IReadOnlyList<LiveKind> kinds)
    {
        var reader = new Reader(agent, kinds, Queues.DropOldest<LiveMessage>(Capacity, "monitors"));
        lock (gate)
        {
            readers.Add(reader);
            foreach (var request in agent == session.Agent ? held.Take(kinds) : [])
            {
                reader.Messages.Writer.TryWrite(request);
            }
        }

        return reader;
    }

    private void Remove(Reader reader)
    {
        lock (gate)
        {
            readers.Remove(reader);
            while (reader.Messages.Reader.TryRead(out var unread))
            {
                if (!unread.IsRetained && IsRequest(reader.Agent, unread.Topic.Kind) && !readers.Exists(other => other.Wants(unread.Topic)))
                {
                    held.Add(unread);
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
