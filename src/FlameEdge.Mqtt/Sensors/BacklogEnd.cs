using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>Finds the end of the messages that a broker has kept for a session. MQTT does not mark it.</summary>
/// <remarks>
/// Messages with QoS 0 come before the answer to a ping. Those with QoS 1 come one window after another, faster than sensors send them.
/// </remarks>
internal static class BacklogEnd
{
    // The smallest window of the known brokers. A round with fewer packets has emptied the queue.
    private const int SmallestWindow = 10;

    private static readonly TimeSpan s_round = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(10);

    // Busy sensors can look like a backlog, so its time has a limit.
    private static readonly TimeSpan s_shortest = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_longest = TimeSpan.FromMinutes(2);

    /// <summary>Waits for the end, and records it in the receipts. It does neither if the connection is lost first.</summary>
    /// <param name="away">How long the client had no connection; null if that is not known.</param>
    public static async Task FindAsync(
        MqttConnection connection,
        PacketReceipts receipts,
        TimeSpan? away,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var limit = TimeSpan.FromTicks(Math.Clamp(2 * (away ?? s_longest).Ticks, s_shortest.Ticks, s_longest.Ticks));
        await Deadline.TryAsync(limit, time, token => FollowAsync(connection, receipts, time, token), cancellationToken);
        receipts.EndBacklog();
    }

    private static async Task FollowAsync(
        MqttConnection connection,
        PacketReceipts receipts,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        await PingAsync(connection, receipts, cancellationToken);

        // NATS and RabbitMQ begin to send a little later.
        if (receipts.Received == 0 && !connection.IsOldVersion)
        {
            return;
        }

        for (var most = 0L; ; )
        {
            // While an acknowledgement is held back, the broker cannot send more.
            for (var oldest = receipts.Oldest; oldest is { IsDue: false }; )
            {
                await Task.Delay(s_poll, time, cancellationToken);
            }

            var before = receipts.Received;
            var oldestBefore = receipts.Oldest;
            await Task.Delay(s_round, time, cancellationToken);
            await PingAsync(connection, receipts, cancellationToken);
            var count = receipts.Received - before;
            var isHeld = oldestBefore is not null && receipts.Oldest == oldestBefore;
            if (!isHeld && (count < SmallestWindow || (count < most / 2 && receipts.Oldest is null)))
            {
                return;
            }

            most = Math.Max(most, count);
        }
    }

    private static Task PingAsync(MqttConnection connection, PacketReceipts receipts, CancellationToken cancellationToken)
    {
        var answer = receipts.NextAnswer;
        connection.Ping();
        return answer.WaitAsync(cancellationToken);
    }
}
