using System.Numerics;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>The size of messages that a broker accepts, learned from its refusals. Thread-safe.</summary>
/// <remarks>AWS IoT Core announces packets of 149 504 bytes, and refuses payloads above 131 072.</remarks>
/// <param name="lowered">Called with the refused size and the new limit, in bytes.</param>
internal sealed class PacketLimit(Action<int, int> lowered)
{
    // Headers of transfers and the agents' own messages need this much.
    private const int MinBytes = 4096;
    private readonly Lock _gate = new();
    private volatile int _refusedBytes = int.MaxValue;

    /// <summary>The smallest payload that was refused as too large; <see cref="int.MaxValue"/> without one.</summary>
    public int RefusedBytes => _refusedBytes;

    /// <summary>
    /// The next power of two below the refused size, because most limits are powers of two; <see cref="int.MaxValue"/> without a refusal.
    /// </summary>
    public int Bytes => _refusedBytes is var refused and < int.MaxValue ? 1 << BitOperations.Log2((uint)refused - 1) : int.MaxValue;

    /// <summary>Records that the broker has refused a payload of this size as too large.</summary>
    public void Refuse(long bytes)
    {
        lock (_gate)
        {
            if (bytes > MinBytes && bytes < _refusedBytes)
            {
                var before = Bytes;
                _refusedBytes = (int)bytes;
                if (Bytes < before)
                {
                    lowered(_refusedBytes, Bytes);
                }
            }
        }
    }
}
