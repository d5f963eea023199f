using System.Buffers.Binary;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Reads the fields of one message of Protocol Buffers, in their order. It allocates nothing.</summary>
internal ref struct ProtobufReader(ReadOnlySpan<byte> message)
{
    private const int LongestVarint = 10;
    private ReadOnlySpan<byte> _rest = message;

    /// <summary>How a field's value is written.</summary>
    public enum Wire
    {
        Varint = 0,
        Fixed64 = 1,
        Bytes = 2,
        Fixed32 = 5,
    }

    /// <summary>The number and wire type of the current field.</summary>
    public (int Number, Wire Wire) Field { get; private set; }

    /// <summary>The value of the current field, unless its wire type is bytes.</summary>
    public ulong Bits { get; private set; }

    /// <summary>The value of the current field, if its wire type is bytes.</summary>
    public ReadOnlySpan<byte> Bytes { get; private set; }

    /// <summary>True after the reader has met bytes that are not a valid field.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Moves to the next field. Returns false at the end, or if the message is malformed.</summary>
    public bool Next()
    {
        if (_rest.IsEmpty || IsBroken)
        {
            return false;
        }

        IsBroken = !TryReadVarint(out var key) || key is < 8 or > uint.MaxValue || !TryReadValue((int)(key >> 3), (Wire)(key & 7));
        return !IsBroken;
    }

    private bool TryReadValue(int number, Wire wire)
    {
        Field = (number, wire);
        var bits = 0UL;
        var isRead = wire switch
        {
            Wire.Varint => TryReadVarint(out bits),
            Wire.Fixed64 => TryTake(sizeof(ulong)),
            Wire.Fixed32 => TryTake(sizeof(uint)),
            Wire.Bytes => TryReadVarint(out var length) && TryTake(length),
            _ => false,
        };
        Bits = (isRead, wire) switch
        {
            (true, Wire.Fixed64) => BinaryPrimitives.ReadUInt64LittleEndian(Bytes),
            (true, Wire.Fixed32) => BinaryPrimitives.ReadUInt32LittleEndian(Bytes),
            _ => bits,
        };
        return isRead;
    }

    private bool TryTake(ulong length)
    {
        if (length > (ulong)_rest.Length)
        {
            return false;
        }

        Bytes = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return true;
    }

    private bool TryReadVarint(out ulong value)
    {
        value = 0;
        for (var index = 0; index < Math.Min(LongestVarint, _rest.Length); index++)
        {
            value |= (_rest[index] & 0x7FUL) << (7 * index);
            if (_rest[index] < 0x80)
            {
                _rest = _rest[(index + 1)..];
                return true;
            }
        }

        return false;
    }
}
