using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>One attempt to connect, with freshly read credentials. It records why the broker's certificate was rejected.</summary>
/// <param name="Options">The options for the client library.</param>
/// <param name="Trust">Verifies the broker's certificate; null without TLS.</param>
internal sealed record ConnectAttempt(MqttClientOptions Options, BrokerTrust? Trust)
{
    /// <summary>The MQTT version of this attempt.</summary>
    public MqttProtocolVersion Version => Options.ProtocolVersion;

    /// <summary>The timeout for opening TCP and TLS, before the first packet; null for no separate timeout.</summary>
    public TimeSpan? OpenTimeout { get; init; }
}
