using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Snapshots;

/// <summary>Writes a site's whole memory, little-endian; <see cref="SnapshotReader"/> reads it back in the same order.</summary>
internal sealed class SnapshotWriter
{
    private readonly ArrayBufferWriter<byte> _buffer = new(1 << 16);

    public ReadOnlySequence<byte> Bytes => new(_buffer.WrittenMemory);

    public void Flag(bool value) => _buffer.Write([(byte)(value ? 1 : 0)]);

    public void Whole(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_buffer.GetSpan(4), value);
        _buffer.Advance(4);
    }

    public void Long(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(_buffer.GetSpan(8), value);
        _buffer.Advance(8);
    }

    public void Hash(ulong value) => Long((long)value);

    public void Number(double value) => Long(BitConverter.DoubleToInt64Bits(value));

    public void Floats(ReadOnlySpan<float> values)
    {
        Whole(values.Length);
        _buffer.Write(MemoryMarshal.AsBytes(values)); // All supported platforms are little-endian.
    }

    public void Numbers(ReadOnlySpan<double> values)
    {
        Whole(values.Length);
        _buffer.Write(MemoryMarshal.AsBytes(values));
    }

    public void Wholes(ReadOnlySpan<int> values)
    {
        Whole(values.Length);
        _buffer.Write(MemoryMarshal.AsBytes(values));
    }

    public void Blob(ReadOnlySpan<byte> bytes)
    {
        Whole(bytes.Length);
        _buffer.Write(bytes);
    }

    /// <summary>Writes items with the times at which they expire. The count is negative, because releases wrote no times.</summary>
    public void Expiring<T>(IReadOnlyCollection<T> items, Func<T, DateTimeOffset> expiryOf, Action<T> write)
    {
        Whole(-items.Count);
        foreach (var item in items)
        {
            Long(expiryOf(item).UtcTicks);
            write(item);
        }
    }

    public void Random(PortableRandom random)
    {
        var (first, second, third, fourth) = random.State;
        Hash(first);
        Hash(second);
        Hash(third);
        Hash(fourth);
    }

    public void Text(string text) => Blob(Encoding.UTF8.GetBytes(text));

    /// <summary>A count, then each item.</summary>
    public void Items<T>(IReadOnlyCollection<T> items, Action<T> write)
    {
        Whole(items.Count);
        foreach (var item in items)
        {
            write(item);
        }
    }
}
