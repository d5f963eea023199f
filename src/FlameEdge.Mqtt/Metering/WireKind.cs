namespace FlameEdge.Mqtt.Metering;

/// <summary>The purpose of bytes on an MQTT connection.</summary>
/// <param name="Name">
/// <c>data</c>, <c>here</c>, <c>notice</c>, <c>session</c> (connecting, subscribing, acknowledging), <c>keep-alive</c>, or <c>other</c>.
/// </param>
/// <param name="Channel">The channel of <c>data</c> and <c>here</c>; empty elsewhere.</param>
internal readonly record struct WireKind(string Name, string Channel = "")
{
    /// <summary>Connecting, subscribing, acknowledging, leaving.</summary>
    public static WireKind Session { get; } = new("session");

    /// <summary>Pings and their answers.</summary>
    public static WireKind KeepAlive { get; } = new("keep-alive");

    /// <summary>A message on a topic that is not FlameEdge's, or with only a topic alias.</summary>
    public static WireKind Other { get; } = new("other");
}
