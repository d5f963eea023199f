using System.Numerics;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// Measures how fast the broker acknowledges packets, and limits their size so that none takes long. A large packet blocks pings, and
/// brokers end connections without pings.
/// </summary>
internal sealed class LineSpeed(TimeProvider time)
{
    // The size until the speed is known. At 3 KB/s it takes 11 s, which the default keep-alive of 10 s allows.
    private const int FirstBytes = 32 * 1024;

    // For fewer bytes, the measured time reflects latency rather than speed.
    private const int MinSampleBytes = 16 * 1024;
    private const int MinBytes = 4 * 1024;
    private const int MaxBytes = 1 << 30;

    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(4);

    // A slower line is noticed within this time.
    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private int _underWay;
    private long _acknowledged;
    private long _since;

    /// <summary>The largest packet to send. It is a power of two, so a repeated message is usually split as before.</summary>
    public int PacketBytes { get; private set; } = FirstBytes;

    /// <summary>How long the broker last took to acknowledge a small packet.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>Records that a packet is about to be written.</summary>
    public void Sends()
    {
        lock (_gate)
        {
            if (_underWay++ == 0)
            {
                Begin();
            }
        }
    }

    /// <summary>Records that a packet was acknowledged or has failed.</summary>
    /// <param name="bytes">The packet's size; 0 if it was not acknowledged.</param>
    public void Done(long bytes)
    {
        lock (_gate)
        {
            _underWay--;
            _acknowledged += bytes;
            var elapsed = time.GetElapsedTime(_since);
            if (bytes == 0 || _acknowledged < MinSampleBytes)
            {
                if (bytes > 0 && _underWay == 0)
                {
                    RoundTrip = elapsed;
                }

                return;
            }

            var carried = elapsed > TimeSpan.Zero ? Math.Min(MaxBytes, _acknowledged * (s_longest / elapsed)) : MaxBytes;
            PacketBytes = Math.Max(MinBytes, 1 << BitOperations.Log2((uint)carried));
            if (elapsed >= s_window)
            {
                Begin();
            }
        }
    }

    private void Begin()
    {
        _acknowledged = 0;
        _since = time.GetTimestamp();
    }
}
