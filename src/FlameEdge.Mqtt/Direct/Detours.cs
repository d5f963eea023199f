using FlameEdge.Channels;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Remembers the agents that a worker reaches only through the broker, and logs each change once.</summary>
internal sealed partial class Detours(ChannelEndpoint endpoint, ILogger logger)
{
    // One firewall may block a thousand peers. A few examples are enough to find it.
    private const int MaxNamedPeers = 8;

    private readonly Lock _gate = new();
    private readonly Dictionary<AgentId, bool> _isNamed = [];
    private volatile bool _hasAny;

    /// <summary>True if packets for at least one peer go through the broker.</summary>
    public bool HasAny => _hasAny;

    /// <summary>True if packets for this agent go through the broker.</summary>
    public bool Has(AgentId agent)
    {
        lock (_gate)
        {
            return _isNamed.ContainsKey(agent);
        }
    }

    /// <summary>Records the way on which an agent's latest packet has come.</summary>
    /// <param name="agent">The sender.</param>
    /// <param name="obstacle">Why there is no direct connection; null if there is one.</param>
    public void Record(AgentId agent, Obstacle? obstacle)
    {
        if (obstacle is null)
        {
            Remove(agent);
        }
        else
        {
            Add(agent, obstacle);
        }
    }

    private void Add(AgentId agent, Obstacle obstacle)
    {
        int count;
        lock (_gate)
        {
            if (!_isNamed.TryAdd(agent, _isNamed.Count < MaxNamedPeers))
            {
                return;
            }

            count = _isNamed.Count;
            _hasAny = true;
        }

        if (count <= MaxNamedPeers)
        {
            LogBlocked(endpoint.Agent, agent, obstacle.Cause, endpoint.Channel, obstacle.Remedy);
        }
        else if (count == MaxNamedPeers + 1)
        {
            LogMore(endpoint.Agent, endpoint.Channel);
        }
    }

    private void Remove(AgentId agent)
    {
        if (!_hasAny)
        {
            return;
        }

        bool wasNamed;
        lock (_gate)
        {
            _isNamed.Remove(agent, out wasNamed);
            _hasAny = _isNamed.Count > 0;
        }

        if (wasNamed)
        {
            LogReached(endpoint.Agent, agent);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} cannot reach {Agent} directly ({Cause}), so their messages on channel '{Channel}' go through the broker. {Remedy}"
    )]
    private partial void LogBlocked(AgentId self, AgentId agent, string cause, ChannelName channel, string remedy);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} reaches further agents on channel '{Channel}' only through the broker. They are not named."
    )]
    private partial void LogMore(AgentId self, ChannelName channel);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Self} reaches {Agent} directly again.")]
    private partial void LogReached(AgentId self, AgentId agent);
}
