using System.Buffers;

namespace FlameEdge.Mqtt.Direct;

/// <summary>The bytes of a packet on its way to several peers: one copy, given back when the last has gone.</summary>
internal sealed class SharedPacket
{
    private readonly byte[] _rented;
    private readonly int _length;
    private readonly Action<int> _released;
    private int _holders = 1;

    /// <param name="packet">What is copied.</param>
    /// <param name="released">Told its bytes when nobody holds it any more.</param>
    public SharedPacket(ReadOnlySequence<byte> packet, Action<int> released)
    {
        _released = released;
        _length = (int)packet.Length;
        _rented = ArrayPool<byte>.Shared.Rent(_length);
        packet.CopyTo(_rented);
    }

    public ReadOnlyMemory<byte> Bytes => _rented.AsMemory(0, _length);

    /// <summary>One more holds it.</summary>
    public void Hold() => Interlocked.Increment(ref _holders);

    /// <summary>One fewer holds it; its bytes must not be read any more by who calls this.</summary>
    public void Release()
    {
        if (Interlocked.Decrement(ref _holders) == 0)
        {
            ArrayPool<byte>.Shared.Return(_rented);
            _released(_length);
        }
    }
}
