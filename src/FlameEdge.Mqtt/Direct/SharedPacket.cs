using System.Buffers;

namespace FlameEdge.Mqtt.Direct;

/// <summary>One copy of a packet for several peers. Its buffer returns to the pool when the last holder releases it.</summary>
internal sealed class SharedPacket
{
    private readonly byte[] _rented;
    private readonly int _length;
    private readonly Action<int> _released;
    private int _holders = 1;

    /// <param name="packet">The bytes to copy.</param>
    /// <param name="released">Called with the packet's size when the last holder releases it.</param>
    public SharedPacket(ReadOnlySequence<byte> packet, Action<int> released)
    {
        _released = released;
        _length = (int)packet.Length;
        _rented = ArrayPool<byte>.Shared.Rent(_length);
        packet.CopyTo(_rented);
    }

    public ReadOnlyMemory<byte> Bytes => _rented.AsMemory(0, _length);

    /// <summary>Adds a holder.</summary>
    public void Hold() => Interlocked.Increment(ref _holders);

    /// <summary>Removes a holder. The caller must not read the bytes afterwards.</summary>
    public void Release()
    {
        if (Interlocked.Decrement(ref _holders) == 0)
        {
            ArrayPool<byte>.Shared.Return(_rented);
            _released(_length);
        }
    }
}
