using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>An agent's connection to a broker that only its sensors use. It has no last will, and leaves no session there.</summary>
internal sealed class SensorConnection : SideConnection
{
    /// <summary>Creates the connection. Readers of <see cref="Feed"/> wait until <see cref="SideConnection.StartAsync"/> has succeeded.</summary>
    public SensorConnection(MqttOptions options, AgentId agent, TimeProvider time, ILogger logger)
        : base(options, agent, "sensors", time, logger)
    {
        Feed = new(Link, ShortConnectionsOf(agent.Value));
        Link.OnRefusal(Feed.Fail);
    }

    /// <summary>Receives the sensors' messages, and sends Sparkplug's commands.</summary>
    public MqttTopicFeed Feed { get; }

    /// <summary>Why there is no connection, and what to do. Null while it works, and during a short loss.</summary>
    public string? Fault => Link.IsConnected ? null : FaultOf(Loss);

    private string Loss =>
        $"cannot reach the broker at {Options.Host}:{Options.Port} ({Link.LastFailure ?? Link.LastLoss?.Reason ?? "no answer"}); "
        + "check that it runs, and the key sensorBroker";

    // A bridge may bring FlameEdge's own messages to this broker.
    protected override void Take(MqttApplicationMessage message)
    {
        if (Topics.Read(message.Topic) is null or LiveDataTopic { Topic.Kind: Channels.LiveKind.HomeAssistant })
        {
            Feed.Take(message);
        }
    }
}
