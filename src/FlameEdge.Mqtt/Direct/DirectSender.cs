using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Sends a channel's packets directly to the agents of the receiving workers. Each agent gets one copy.</summary>
internal sealed class DirectSender(MqttSession session, ChannelEndpoint endpoint, PresenceTable presence, Func<IReadOnlyList<Peer>> peers)
{
    private static readonly WorkerId?[] s_wholeRole = [null];

    private readonly Detours _detours = new(endpoint, (endpoint.Loggers ?? session.Loggers).CreateLogger<PeerNode>());

    /// <summary>True if a peer is reached only through the broker, so that the line to the broker sets the pace.</summary>
    public bool HasDetour => _detours.HasAny;

    /// <inheritdoc cref="IDirectChannel.HasDetourTo"/>
    public bool HasDetourTo(WorkerId peer) => HasDetour && endpoint.Placement.TryGetValue(peer, out var agent) && _detours.Has(agent);

    /// <summary>Notes the way on which an agent's packet has come.</summary>
    /// <remarks>
    /// A failed attempt to connect is no reason to warn: the peer may have ended, or may connect from its side. The way is blocked only if
    /// the peer's packets come although there is no connection.
    /// </remarks>
    public void Heard(AgentId agent) => _detours.Record(agent, session.Direct.ObstacleTo(agent));

    /// <summary>
    /// Sends a packet directly. Returns the workers that only the broker can reach; a null entry means all workers of the role.
    /// </summary>
    public IReadOnlyList<WorkerId?> Send(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk)
    {
        IReadOnlyList<WorkerId> addressees = to is { } one ? [one] : [.. peers().Select(peer => peer.Worker)];
        List<WorkerId?> left = [];
        SharedPacket? copy = null;
        foreach (var agent in addressees.GroupBy(worker => endpoint.Placement.GetValueOrDefault(worker)))
        {
            if (agent.Key == session.Agent)
            {
                session.TakePacket(DataTopic.Of(endpoint, agent.Key, to), packet);
                continue;
            }

            if (agent.Select(presence.NoteOf).FirstOrDefault(note => note is not null) is not { } note)
            {
                left.AddRange(agent.Select(worker => (WorkerId?)worker));
                continue;
            }

            // If the queues are full, the packet is dropped, and its receivers request it again.
            copy ??= session.Direct.Copy(packet, isBulk);
            if (
                copy is not null
                && !session.Direct.TrySend(
                    agent.Key,
                    note,
                    new QueuedPacket(
                        session.Topics.Data(endpoint, agent.Key, to),
                        [.. agent.Select(worker => session.Topics.Data(endpoint, agent.Key, worker))],
                        copy,
                        isBulk
                    )
                )
            )
            {
                left.AddRange(agent.Select(worker => (WorkerId?)worker));
            }
        }

        copy?.Release();
        return to is null && left.Count > 1 && left.Count == addressees.Count ? s_wholeRole : left;
    }
}
