using System.Diagnostics.Metrics;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Metering;

/// <summary>The metrics of connections: how they begin and end, and the bytes that messages take.</summary>
internal static class NetworkMetrics
{
    private static readonly Counter<long> s_bytes = FlameEdgeMeter.Meter.CreateCounter<long>(
        "flameedge.network.io",
        "By",
        "Size of the messages that were sent and received."
    );
    private static readonly Counter<long> s_connections = FlameEdgeMeter.Meter.CreateCounter<long>(
        "flameedge.connections",
        "{connection}",
        "Connections to the broker, by outcome."
    );

    /// <summary>Counts a sent message, or a packet of one.</summary>
    /// <param name="isDirect">True if it went directly to another agent.</param>
    public static void Sent(long bytes, bool isDirect) => Add(bytes, "transmit", isDirect);

    /// <summary>Counts a received message, or a packet of one.</summary>
    public static void Received(long bytes, bool isDirect) => Add(bytes, "receive", isDirect);

    /// <summary>Counts a connection that was opened, refused or lost, or could not be opened.</summary>
    /// <param name="outcome"><c>connected</c>, <c>refused</c>, <c>failed</c> or <c>lost</c>.</param>
    public static void Connection(string outcome) =>
        s_connections.Add(1, new KeyValuePair<string, object?>("flameedge.connection.outcome", outcome));

    private static void Add(long bytes, string direction, bool isDirect) =>
        s_bytes.Add(bytes, new("network.io.direction", direction), new("flameedge.network.transport", isDirect ? "direct" : "broker"));
}
