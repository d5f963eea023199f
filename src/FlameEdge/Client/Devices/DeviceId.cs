using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Client.Devices;

/// <summary>A watched device as topics name it.</summary>
/// <param name="Agent">The agent that monitors the device.</param>
/// <param name="Dataset">The telemetry dataset.</param>
/// <param name="Device">The device as a topic's level; <c>all</c> for all together.</param>
internal readonly record struct DeviceId(AgentId Agent, string Dataset, string Device)
{
    /// <summary>The device of a topic.</summary>
    public static DeviceId Of(LiveTopic topic) => new(topic.Agent, topic.Dataset, topic.Device);

    /// <summary>The device's topic of this kind.</summary>
    public LiveTopic Topic(LiveKind kind) => new(Agent, Dataset, Device, kind);
}
