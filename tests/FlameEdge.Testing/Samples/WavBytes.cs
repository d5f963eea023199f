using System.Text;

namespace FlameEdge.Testing.Samples;

/// <summary>Writes WAV files.</summary>
/// <param name="Bits">The bits of a sample.</param>
public sealed record WavBytes(int Bits = 16, int Channels = 1, int RateHz = 8000)
{
    /// <summary>True for floating-point samples.</summary>
    public bool IsFloat { get; init; }

    /// <summary>True for the extensible header, and for further chunks around the samples, as recorders write them.</summary>
    public bool IsExtensible { get; init; }

    /// <summary>The bytes that the header announces; null for the true number.</summary>
    public uint? Announced { get; init; }

    /// <summary>The file of these samples from -1 to 1: [frames, channels].</summary>
    public byte[] Of(params IEnumerable<double> samples)
    {
        var kind = IsFloat ? 3 : 1;
        var frame = Channels * Bits / 8;
        byte[] format =
        [
            .. Little(IsExtensible ? 0xFFFE : kind, 2),
            .. Little(Channels, 2),
            .. Little(RateHz, 4),
            .. Little(RateHz * frame, 4),
            .. Little(frame, 2),
            .. Little(Bits, 2),
        ];
        byte[] extension =
        [
            22,
            0,
            .. Little(Bits, 2),
            0,
            0,
            0,
            0,
            .. Little(kind, 2),
            .. Convert.FromHexString("000000001000800000AA00389B71"),
        ];
        var data = Chunk("data", [.. samples.SelectMany(Sample)], Announced);
        byte[] chunks = IsExtensible
            ? [.. Chunk("JUNK", [1, 2, 3]), .. Chunk("fmt ", [.. format, .. extension]), .. data, .. Chunk("LIST", [.. "INFO"u8])]
            : [.. Chunk("fmt ", format), .. data];
        return Chunk("RIFF", [.. "WAVE"u8, .. chunks]);
    }

    private static byte[] Chunk(string name, byte[] content, uint? size = null) =>
        [.. Encoding.ASCII.GetBytes(name), .. Little(size ?? (uint)content.Length, 4), .. content, .. new byte[content.Length % 2]];

    private static byte[] Little(long value, int bytes) => BitConverter.GetBytes(value)[..bytes];

    private byte[] Sample(double value) =>
        IsFloat
            ? (Bits == 32 ? BitConverter.GetBytes((float)value) : BitConverter.GetBytes(value))
            : Little((long)Math.Round(value * (1L << (Bits - 1))) + (Bits == 8 ? 128 : 0), Bits / 8);
}
