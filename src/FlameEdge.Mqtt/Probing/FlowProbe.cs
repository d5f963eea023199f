using FlameEdge.Mqtt.Connecting;

namespace FlameEdge.Mqtt.Probing;

/// <summary>Measures a broker's speed and its largest packet.</summary>
internal sealed class FlowProbe(ProbeClients clients, ProbeClient sender)
{
    /// <summary>The largest packet tried.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    /// <summary>Every broker accepts a packet of this size.</summary>
    private const int MinBytes = 1024;

    // The bytes of the topic and the length fields around a payload.
    private const int Overhead = 256;
    private const int RoundTrips = 50;
    private const int Chunks = 32;
    private const int ChunkBytes = 256 * 1024;

    // Larger packets are not tried, because a packet that takes longer delays all others behind it.
    private static readonly TimeSpan s_longestPacket = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_bisectionBound = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan s_bound = TimeSpan.FromSeconds(60);

    // The time to wait for an acknowledged packet. After it, the packet counts as dropped.
    private static readonly TimeSpan s_delivery = TimeSpan.FromSeconds(10);

    private enum Fate
    {
        Arrived,
        Refused,
        TooSlow,
    }

    /// <summary>The median round-trip time of a small message.</summary>
    public async Task<TimeSpan> RoundTripAsync(CancellationToken cancellationToken)
    {
        var topic = $"{clients.Root}/echo";
        await sender.SubscribeAsync(topic, cancellationToken);
        var times = new List<TimeSpan>(RoundTrips);
        var before = sender.CountOf(topic);
        for (var trip = 1; trip <= RoundTrips; trip++)
        {
            var start = TimeProvider.System.GetTimestamp();
            await sender.PublishAsync(topic, "echo");
            if (!await sender.HasAsync(topic, before + trip, ProbeClients.Patience, cancellationToken))
            {
                throw new TimeoutException("a message that was acknowledged did not come back");
            }

            times.Add(TimeProvider.System.GetElapsedTime(start));
        }

        times.Sort();
        return times[RoundTrips / 2];
    }

    /// <summary>The throughput from the sender to one receiver, in bytes per second.</summary>
    public async Task<double> ThroughputAsync(CancellationToken cancellationToken)
    {
        var topic = $"{clients.Root}/bulk";
        await using var receiver = await clients.NextAsync(cancellationToken);
        await receiver.SubscribeAsync(topic, cancellationToken);
        var chunk = new byte[await ChunkThatArrivesAsync(cancellationToken)];
        var start = TimeProvider.System.GetTimestamp();
        for (var sent = 0; sent < Chunks; sent++)
        {
            await sender.PublishAsync(topic, chunk).WaitAsync(cancellationToken);
        }

        return await receiver.HasAsync(topic, Chunks, s_bound, cancellationToken)
            ? (double)Chunks * chunk.Length / TimeProvider.System.GetElapsedTime(start).TotalSeconds
            : throw new TimeoutException("packets that were acknowledged did not arrive");
    }

    /// <summary>
    /// Finds the largest packet that arrives, by bisection. <c>IsLimit</c> is true if the broker refused or dropped a larger one, and false
    /// if the link was too slow.
    /// </summary>
    /// <param name="announced">The limit that the broker announces; null if it announces none.</param>
    /// <param name="bytesPerSecond">The link's measured speed.</param>
    public async Task<(int Bytes, bool IsLimit)> LargestAsync(int? announced, double bytesPerSecond, CancellationToken cancellationToken)
    {
        var start = TimeProvider.System.GetTimestamp();
        var tried = (int)Math.Clamp(bytesPerSecond * s_longestPacket.TotalSeconds, 2 * MinBytes, Math.Min(announced ?? MaxBytes, MaxBytes));
        var arrived = MinBytes;
        var failed = int.MaxValue;
        var isLimit = false;

        // Halve the size until a packet arrives. Then bisect until the gap is a sixteenth of the size.
        while (failed - arrived > arrived / 16 && tried > MinBytes && TimeProvider.System.GetElapsedTime(start) < s_bisectionBound)
        {
            var fate = await SendAsync(tried, cancellationToken);
            if (fate == Fate.Arrived)
            {
                arrived = tried;
                if (failed == int.MaxValue)
                {
                    break;
                }
            }
            else
            {
                failed = tried;
                isLimit = fate == Fate.Refused;
            }

            tried = arrived > MinBytes ? arrived + ((failed - arrived) / 2) : tried / 2;
        }

        return (arrived, isLimit);
    }

    private async Task<int> ChunkThatArrivesAsync(CancellationToken cancellationToken)
    {
        var bytes = Math.Min(ChunkBytes, sender.Connection.MaximumPacketBytes - Overhead);
        while (bytes > MinBytes && await SendAsync(bytes + Overhead, cancellationToken) == Fate.Refused)
        {
            bytes /= 2;
        }

        return bytes;
    }

    private async Task<Fate> SendAsync(int bytes, CancellationToken cancellationToken)
    {
        var topic = $"{clients.Root}/large";
        try
        {
            // Use a new connection each time, because an oversized packet ends it.
            await using var client = await clients.NextAsync(cancellationToken);
            await client.SubscribeAsync(topic, cancellationToken);
            await client
                .PublishAsync(topic, new byte[bytes - Overhead])
                .WaitAsync(ProbeClients.Patience + s_longestPacket, TimeProvider.System, cancellationToken);
            return await client.HasAsync(topic, 1, s_delivery, cancellationToken) ? Fate.Arrived : Fate.Refused;
        }
        catch (TimeoutException)
        {
            return Fate.TooSlow;
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            return Fate.Refused;
        }
    }
}
