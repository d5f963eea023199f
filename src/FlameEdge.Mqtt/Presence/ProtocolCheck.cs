using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Presence;

/// <summary>Warns of a peer that was started by hand with another protocol. Its presence may take other topics, and never arrive.</summary>
internal sealed partial class ProtocolCheck(ChannelEndpoint endpoint, ILogger logger)
{
    private readonly ConcurrentDictionary<WorkerId, bool> _named = new();

    /// <summary>Checks an agent's heartbeat. Each peer is named once.</summary>
    public void Check(AgentId agent, AliveNote sign)
    {
        if (sign is not { Run: not null, State: AliveNote.Online, Protocol: not Protocol.Number })
        {
            return;
        }

        foreach (var (peer, _) in endpoint.Placement.Where(peer => peer.Value == agent && _named.TryAdd(peer.Key, true)))
        {
            LogOther(logger, endpoint.Self, Protocol.Number, peer, sign.Protocol, sign.Protocol < Protocol.Number ? peer : endpoint.Self);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} (protocol {Own}) cannot train with {Peer} (protocol {Other}). Upgrade FlameEdge where {Older} runs, and start it again."
    )]
    private static partial void LogOther(ILogger logger, WorkerId self, int own, WorkerId peer, int other, WorkerId older);
}
