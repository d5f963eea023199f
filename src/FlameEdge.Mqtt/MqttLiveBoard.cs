using System.Buffers;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>Messages about live data over a session's control connection, which keeps answers for an agent that is away.</summary>
internal sealed class MqttLiveBoard(MqttSession session) : ILiveBoard
{
    private const int Capacity = 4096;
    private readonly Lock gate = new();
    private (AgentId? Agent, IReadOnlyList<LiveKind> Kinds, ChannelWriter<LiveMessage> Writer)[] readers = [];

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
    public async IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var messages = Queues.DropOldest<LiveMessage>(Capacity, "monitors");
        var reader = (agent, kinds, messages.Writer);
        lock (gate)
        {
            readers = [.. readers, reader];
        }

        string[] filters = [.. kinds.Select(kind => session.Topics.AnyLive(agent, kind))];
        try
        {
            await session.Control.SubscribeAsync(filters, cancellationToken);
            await foreach (var message in messages.Reader.ReadAllAsync(cancellationToken))
            {
                yield return message;
            }
        }
        finally
        {
            lock (gate)
            {
                readers = [.. readers.Where(other => other.Writer != messages.Writer)];
            }

            await session.Control.UnsubscribeAsync(filters, CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => session.Topics.Live(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => session.Topics.Alive(agent);

    /// <summary>Gives a message to those who watch its kind.</summary>
    public void Take(LiveTopic topic, MqttApplicationMessage message)
    {
        LiveMessage? taken = null;
        foreach (var (agent, kinds, writer) in readers)
        {
            if ((agent is null || agent == topic.Agent || topic.Kind == LiveKind.HomeAssistant) && kinds.Contains(topic.Kind))
            {
                // Copied: the client reuses its buffer.
                writer.TryWrite(taken ??= new(topic, message.Payload.ToArray()) { IsRetained = message.Retain });
            }
        }
    }
}
