using System.Numerics;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Measures how fast the broker acknowledges what is sent, so that no packet takes long. While a large one is on its way nothing else is,
/// signs of life included, and brokers end connections without them.</summary>
internal sealed class LineSpeed(TimeProvider time)
{
    // Until the speed is known: at 3 KB/s this is on its way for 11 s, which the usual keep-alive of 10 s allows.
    private const int FirstBytes = 32 * 1024;

    // Below this the time of a round trip says more than the speed.
    private const int LeastSample = 16 * 1024;
    private const int LeastBytes = 4 * 1024;
    private const int MostBytes = 1 << 30;

    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(4);

    // A line that becomes slower is noticed within this.
    private static readonly TimeSpan s_window = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private int _underWay;
    private long _acknowledged;
    private long _since;

    /// <summary>The largest packet to send. Powers of two: a message that is sent again is then mostly cut as before.</summary>
    public int PacketBytes { get; private set; } = FirstBytes;

    /// <summary>How long the broker last took to acknowledge a small packet.</summary>
    public TimeSpan RoundTrip { get; private set; }

    /// <summary>A packet is about to be written.</summary>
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

    /// <summary>A packet is no longer under way.</summary>
    /// <param name="bytes">Its bytes; 0 where it was not acknowledged.</param>
    public void Done(long bytes)
    {
        lock (_gate)
        {
            _underWay--;
            _acknowledged += bytes;
            var elapsed = time.GetElapsedTime(_since);
            if (bytes == 0 || _acknowledged < LeastSample)
            {
                if (bytes > 0 && _underWay == 0)
                {
                    RoundTrip = elapsed;
                }

                return;
            }

            var carried = elapsed > TimeSpan.Zero ? Math.Min(MostBytes, _acknowledged * (s_longest / elapsed)) : MostBytes;
            PacketBytes = Math.Max(LeastBytes, 1 << BitOperations.Log2((uint)carried));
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
