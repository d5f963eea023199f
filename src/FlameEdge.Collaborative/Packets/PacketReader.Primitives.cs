namespace FlameEdge.Collaborative.Packets;

// Reads the numbers and byte sequences of which packets consist.
internal sealed partial class PacketReader
{
    private int Next(int last, int limit)
    {
        var next = last + 1L + Varint();
        return next < limit ? (int)next : throw Fault($"index {next} is out of range");
    }

    private Half Scale()
    {
        var scale = BitConverter.UInt16BitsToHalf(Short());
        return Half.IsFinite(scale) && !Half.IsNegative(scale) ? scale : throw Fault("a scale is negative or not finite");
    }

    private uint Varint()
    {
        var value = 0u;
        for (var shift = 0; shift < 35; shift += 7)
        {
            var part = Byte();
            value |= (uint)(part & 0x7F) << shift;
            if (part < 0x80)
            {
                return value;
            }
        }

        throw Fault("a number is longer than five bytes");
    }

    private float Finite(float value) => float.IsFinite(value) ? value : throw Fault("a bias is not finite");

    private int Count(uint value, int least, long most, string what) =>
        value >= (uint)least && value <= most ? (int)value : throw Fault($"{value} {what} is out of range");

    private sbyte[] Signed(int length) => System.Runtime.InteropServices.MemoryMarshal.Cast<byte, sbyte>(Take(length)).ToArray();
}
