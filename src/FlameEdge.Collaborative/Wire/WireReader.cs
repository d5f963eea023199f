using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Wire;

/// <summary>Reads the little-endian bytes of Canoe's messages, packets and snapshots. It checks each length before it reads.</summary>
/// <param name="fault">Makes the exception for invalid input from its reason.</param>
internal class WireReader(ReadOnlyMemory<byte> bytes, Func<string, FlameEdgeException> fault)
{
    // A role's name, an underscore and an index.
    private const int WorkerNameBytes = 48;

    private int _at;

    /// <summary>Reads the small head of a message. Invalid input gives a <see cref="PayloadException"/>.</summary>
    public WireReader(ReadOnlySpan<byte> head, string what)
        : this(head.ToArray(), why => new PayloadException($"invalid {what}: {why}")) { }

    /// <summary>The number of unread bytes.</summary>
    public int Left => bytes.Length - _at;

    public byte Byte() => Take(1)[0];

    public ushort Short() => BinaryPrimitives.ReadUInt16LittleEndian(Take(2));

    public uint Int() => BinaryPrimitives.ReadUInt32LittleEndian(Take(4));

    public ulong Long() => BinaryPrimitives.ReadUInt64LittleEndian(Take(8));

    public float Number() => BinaryPrimitives.ReadSingleLittleEndian(Take(4));

    /// <summary>A number in [least, most].</summary>
    public float Number(float least, float most)
    {
        var value = Number();
        return value >= least && value <= most ? value : throw Fault($"a number is not from {least} to {most}");
    }

    /// <summary>
    /// Reads the number of items of <paramref name="size"/> bytes that follow. Throws if it exceeds <paramref name="most"/>.
    /// </summary>
    public int Count(int most, int size)
    {
        int count = Byte();
        return count <= most && count * size <= Left ? count : throw Fault($"a count of {count} items is too large");
    }

    /// <summary>The name of a worker.</summary>
    public string Worker()
    {
        var text = Take(Byte());
        foreach (var letter in text)
        {
            if (letter is not ((>= (byte)'a' and <= (byte)'z') or (>= (byte)'0' and <= (byte)'9') or (byte)'-' or (byte)'_'))
            {
                throw Fault("a worker's name holds other characters than a-z, 0-9, - and _");
            }
        }

        return text.Length is > 0 and <= WorkerNameBytes
            ? Encoding.ASCII.GetString(text)
            : throw Fault("a worker's name is empty or too long");
    }

    /// <summary>Reads a text: its length in two bytes, then its UTF-8.</summary>
    public string Text()
    {
        var text = Take(Short());
        return Utf8.IsValid(text) ? Encoding.UTF8.GetString(text) : throw Fault("a text is not UTF-8");
    }

    /// <summary>Throws if any bytes are left.</summary>
    public void End()
    {
        if (Left > 0)
        {
            throw Fault($"{Left} bytes are left over");
        }
    }

    public FlameEdgeException Fault(string why) => fault(why);

    public ReadOnlySpan<byte> Take(long length)
    {
        if (length > Left)
        {
            throw Fault($"{length} bytes are needed where {Left} are left");
        }

        var taken = bytes.Span.Slice(_at, (int)length);
        _at += taken.Length;
        return taken;
    }
}
