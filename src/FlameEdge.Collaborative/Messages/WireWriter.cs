using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Writes the small binary heads of a Canoe job, little-endian.</summary>
internal sealed class WireWriter
{
    private readonly ArrayBufferWriter<byte> _buffer = new(256);

    public byte[] Bytes => _buffer.WrittenSpan.ToArray();

    public WireWriter Byte(byte value)
    {
        _buffer.Write([value]);
        return this;
    }

    public WireWriter Short(ushort value)
    {
        BinaryPrimitives.WriteUInt16LittleEndian(_buffer.GetSpan(2), value);
        _buffer.Advance(2);
        return this;
    }

    public WireWriter Int(uint value)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(_buffer.GetSpan(4), value);
        _buffer.Advance(4);
        return this;
    }

    public WireWriter Long(ulong value)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(_buffer.GetSpan(8), value);
        _buffer.Advance(8);
        return this;
    }

    public WireWriter Number(double value)
    {
        BinaryPrimitives.WriteSingleLittleEndian(_buffer.GetSpan(4), (float)value);
        _buffer.Advance(4);
        return this;
    }

    public WireWriter Worker(string name)
    {
        var text = Encoding.ASCII.GetBytes(name);
        Byte(checked((byte)text.Length));
        _buffer.Write(text);
        return this;
    }

    /// <summary>Writes a text: its length in two bytes, then its UTF-8.</summary>
    public WireWriter Text(string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        Short(checked((ushort)bytes.Length));
        _buffer.Write(bytes);
        return this;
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
