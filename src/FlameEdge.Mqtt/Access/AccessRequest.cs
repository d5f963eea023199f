using System.Collections.ObjectModel;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Access;

/// <summary>The members of a fleet that need rights at a broker.</summary>
internal sealed record AccessRequest
{
    /// <summary>The first level of every topic.</summary>
    public string Prefix { get; init; } = "flameedge";

    /// <summary>The agents. Their rights serve every job.</summary>
    public required IReadOnlyList<AgentId> Agents { get; init; }

    /// <summary>The controllers, which assign work to agents.</summary>
    public IReadOnlyList<AgentId> Controllers { get; init; } = [];

    /// <summary>The operators, which submit jobs and configure agents.</summary>
    public IReadOnlyList<AgentId> Operators { get; init; } = [];

    /// <summary>People and dashboards that watch sensors and answer questions.</summary>
    public IReadOnlyList<AgentId> People { get; init; } = [];

    /// <summary>The sensor topics that agents may read, with <c>%u</c> for the agent's own name.</summary>
    public IReadOnlyList<string> Telemetry { get; init; } = [];

    /// <summary>The discovery prefix of Home Assistant, under which agents announce their devices.</summary>
    public string Discovery { get; init; } = "homeassistant";

    /// <summary>The command topics of the Sparkplug nodes that agents may ask for a rebirth.</summary>
    internal IReadOnlyList<string> Rebirth { get; init; } = [];

    /// <summary>Sensors with the filters of the topics that each may write and read, with <c>%u</c> for its own name.</summary>
    internal IReadOnlyDictionary<string, string[]> Sensors { get; init; } = ReadOnlyDictionary<string, string[]>.Empty;
}
