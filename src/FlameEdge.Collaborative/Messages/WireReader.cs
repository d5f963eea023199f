using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>
/// Reads the small little-endian message heads of a Canoe job. Invalid input is rejected before any memory is allocated for it.
/// </summary>
internal ref struct WireReader(ReadOnlySpan<byte> bytes, string what)
{
    private ReadOnlySpan<byte> _rest = bytes;

    public byte Byte() => Take(1)[0];

    public ushort Short() => BinaryPrimitives.ReadUInt16LittleEndian(Take(2));

    public uint Int() => BinaryPrimitives.ReadUInt32LittleEndian(Take(4));

    public ulong Long() => BinaryPrimitives.ReadUInt64LittleEndian(Take(8));

    /// <summary>A number in [least, most].</summary>
    public float Number(float least, float most)
    {
        var value = BinaryPrimitives.ReadSingleLittleEndian(Take(4));
        return value >= least && value <= most ? value : throw Fault($"a number is not from {least} to {most}");
    }

    /// <summary>
    /// Reads the number of items of <paramref name="size"/> bytes that follow. Throws if it exceeds <paramref name="most"/>.
    /// </summary>
    public int Count(int most, int size)
    {
        int count = Byte();
        return count <= most && count * size <= _rest.Length ? count : throw Fault($"a count of {count} items is too large");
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
    public readonly void End()
    {
        if (_rest.Length > 0)
        {
            throw Fault($"{_rest.Length} bytes are left over");
        }
    }

    public readonly PayloadException Fault(string why) => new($"invalid {what}: {why}");

    // A role's name, an underscore and an index.
    private const int WorkerNameBytes = 48;

    private ReadOnlySpan<byte> Take(int length)
    {
        if (length > _rest.Length)
        {
            throw Fault($"{length} bytes are needed where {_rest.Length} are left");
        }

        var taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }
}
