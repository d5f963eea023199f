using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;

namespace FlameEdge.Collaborative.Wire;

/// <summary>Writes the little-endian bytes of Canoe's messages, packets and snapshots.</summary>
internal sealed class WireWriter(int capacity = 256)
{
    private readonly ArrayBufferWriter<byte> _buffer = new(capacity);

    /// <summary>The bytes so far, valid until the next write.</summary>
    public ReadOnlyMemory<byte> Written => _buffer.WrittenMemory;

    public byte[] Bytes => Written.ToArray();

    public WireWriter Byte(byte value) => Values([value]);

    public WireWriter Short(ushort value) => Values([value]);

    public WireWriter Int(uint value) => Values([value]);

    public WireWriter Long(ulong value) => Values([value]);

    public WireWriter Number(double value) => Values([(float)value]);

    public WireWriter Scale(Half value) => Values([value]);

    /// <summary>Writes numbers without their count. All supported platforms are little-endian.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public WireWriter Values<T>(ReadOnlySpan<T> values)
        where T : unmanaged
    {
        var bytes = MemoryMarshal.AsBytes(values);
        bytes.CopyTo(_buffer.GetSpan(bytes.Length));
        _buffer.Advance(bytes.Length);
        return this;
    }

    /// <summary>Writes seven bits in each byte, the lowest first.</summary>
    public WireWriter Varint(uint value)
    {
        for (; value >= 0x80; value >>= 7)
        {
            Byte((byte)(value | 0x80));
        }

        return Byte((byte)value);
    }

    public WireWriter Worker(string name) => Byte(checked((byte)name.Length)).Values(Encoding.ASCII.GetBytes(name));

    /// <summary>Writes a text: its length in two bytes, then its UTF-8.</summary>
    public WireWriter Text(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        return Short(checked((ushort)bytes.Length)).Values(bytes);
    }

    /// <summary>Writes the number of items, at most 255, and then each item.</summary>
    public WireWriter Items<T>(IReadOnlyCollection<T> items, Action<WireWriter, T> write)
    {
        Byte(checked((byte)items.Count));
        foreach (var item in items)
        {
            write(this, item);
        }

        return this;
    }
}
