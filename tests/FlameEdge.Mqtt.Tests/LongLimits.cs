using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Limits on the real clock that a busy or stalled machine does not reach.</summary>
internal static class LongLimits
{
    public static MqttOptions At(Uri broker) =>
        new()
        {
            Broker = broker,
            KeepAlive = Eventually.Limit,
            ConnectTimeout = Eventually.Limit,
            StartTimeout = Eventually.Limit,
            Transfer = { ReceiptTimeout = Eventually.Limit },
            Presence = { LostGrace = HeldLimitClock.Limit, ReturnGrace = Eventually.Limit },
            Direct =
            {
                ConnectTimeout = Eventually.Limit,
                HandshakeTimeout = Eventually.Limit,
                SilentAfter = Eventually.Limit,
            },
        };
}
