using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <summary>A controller's request that an agent repeats its retained messages.</summary>
internal sealed record RepeatTopic(AgentId Agent) : ReceivedTopic;
