using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>One attempt to connect, with freshly read credentials. It records why the broker's certificate was rejected.</summary>
/// <param name="Options">What the client library needs.</param>
/// <param name="Trust">Verifies the broker's certificate; null without TLS.</param>
internal sealed record ConnectAttempt(MqttClientOptions Options, BrokerTrust? Trust)
{
    /// <summary>The MQTT version of this attempt.</summary>
    public MqttProtocolVersion Version => Options.ProtocolVersion;

    /// <summary>Longest time for TCP and TLS alone, before the first packet; null for no limit of its own.</summary>
    public TimeSpan? OpenTimeout { get; init; }
}
