using FlameEdge.Mqtt.Metering;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>
/// The bytes of MQTT messages, with topic, payload and header. Repeated messages count again. Acknowledgements, pings and TLS are not
/// counted.
/// </summary>
/// <param name="Sent">To the broker, in bytes.</param>
/// <param name="Received">From the broker, in bytes.</param>
internal readonly record struct MqttTraffic(long Sent, long Received)
{
    /// <summary>The sum of sent and received bytes.</summary>
    public long Bytes => Sent + Received;

    /// <summary>The traffic of several connections.</summary>
    public static MqttTraffic Sum(IEnumerable<MqttTraffic> parts) =>
        parts.Aggregate(default(MqttTraffic), static (sum, one) => new(sum.Sent + one.Sent, sum.Received + one.Received));
}

/// <summary>Counts <see cref="MqttTraffic"/>; thread-safe.</summary>
internal sealed class MqttTrafficCounter
{
    // Fixed header with a length of three bytes, topic length, packet id, and the empty property list of MQTT 5.
    private const int HeaderBytes = 4 + 2 + 2 + 1;
    private long _sent;
    private long _received;

    /// <summary>The bytes counted so far.</summary>
    public MqttTraffic Total => new(Interlocked.Read(ref _sent), Interlocked.Read(ref _received));

    /// <summary>Counts a sent message.</summary>
    public void CountSent(MqttApplicationMessage message)
    {
        var bytes = BytesOf(message);
        Interlocked.Add(ref _sent, bytes);
        NetworkMetrics.Sent(bytes, isDirect: false);
    }

    /// <summary>Counts a received message.</summary>
    public void CountReceived(MqttApplicationMessage message)
    {
        var bytes = BytesOf(message);
        Interlocked.Add(ref _received, bytes);
        NetworkMetrics.Received(bytes, isDirect: false);
    }

    private static long BytesOf(MqttApplicationMessage message) => HeaderBytes + message.Topic.Length + message.Payload.Length;
}
