using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>Sends a channel's packets through the broker, each to the agent of its receiver.</summary>
/// <param name="listeners">Returns the peers that take packets for their whole role.</param>
internal sealed class BrokerSender(
    MqttSession session,
    ChannelEndpoint endpoint,
    PresenceTable presence,
    Func<IReadOnlyList<Peer>> listeners
)
{
    /// <summary>Half of a connection's window, so that the agent's other messages do not wait behind the copies of one.</summary>
    public const int SentAtOnce = 16;

    /// <summary>Sends to one worker. The packet is lost if that worker has no place any more.</summary>
    public Task SendAsync(WorkerId to, ReadOnlySequence<byte> message, bool isBulk, CancellationToken cancellationToken) =>
        endpoint.Placement.TryGetValue(to, out var agent) ? SendAsync(agent, to, message, isBulk, cancellationToken) : Task.CompletedTask;

    /// <summary>Sends one copy to each agent of the other role.</summary>
    /// <param name="isShared">True to publish it once for all agents that no bridge separates from the fleet's broker.</param>
    public async Task BroadcastAsync(ReadOnlySequence<byte> message, bool isShared, bool isBulk, CancellationToken cancellationToken)
    {
        HashSet<AgentId> agents = [];
        foreach (var peer in listeners())
        {
            if (endpoint.Placement.TryGetValue(peer.Worker, out var agent))
            {
                agents.Add(isShared && presence.NoteOf(peer.Worker)?.Bridged != true ? TopicScheme.AllAgents : agent);
            }
        }

        foreach (var some in agents.Chunk(SentAtOnce))
        {
            await Task.WhenAll(some.Select(agent => SendAsync(agent, null, message, isBulk, cancellationToken)));
        }
    }

    // An agent's topic for itself would cross its bridge in both directions.
    private Task SendAsync(AgentId agent, WorkerId? to, ReadOnlySequence<byte> message, bool isBulk, CancellationToken cancellationToken)
    {
        var topic = DataTopic.Of(endpoint, agent, to);
        if (agent != session.Agent)
        {
            return session.LinkFor(isBulk).PublishOnceAsync(session.Topics.Data(topic), message, cancellationToken);
        }

        session.TakePacket(topic, message);
        return Task.CompletedTask;
    }
}
