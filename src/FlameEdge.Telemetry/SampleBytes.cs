using System.Buffers.Binary;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Makes a field's samples of bytes, as an entry of <c>decode</c> with the key <c>samples</c> describes it.</summary>
internal sealed class SampleBytes
{
    /// <summary>The value of <c>from</c> for messages that are only bytes.</summary>
    public const string Whole = "$";

    /// <summary>The end of a type whose highest byte comes first.</summary>
    public const string BigEndian = "be";

    private static readonly (string Name, int Width)[] s_types =
    [
        ("int8", 1),
        ("uint8", 1),
        ("int16", 2),
        ("uint16", 2),
        ("int24", 3),
        ("int32", 4),
        ("uint32", 4),
        ("float32", 4),
        ("float64", 8),
    ];

    private readonly TelemetryDecoding _settings;
    private readonly int _width;
    private readonly bool _isBigEndian;
    private readonly bool _isFloat;
    private readonly bool _isSigned;

    private SampleBytes(TelemetryDecoding settings, string type)
    {
        _settings = settings;
        _width = WidthOf(type);
        _isBigEndian = type.EndsWith(BigEndian, StringComparison.Ordinal);
        _isFloat = type[0] == 'f';
        _isSigned = type[0] == 'i';
        FrameBytes = _width * (settings.Axes ?? 1);
    }

    /// <summary>The values of <c>samples</c>.</summary>
    public static string[] Types { get; } =
    [.. s_types.SelectMany(static type => type.Width == 1 ? [type.Name] : new[] { type.Name, type.Name + BigEndian })];

    /// <summary>The bytes of one sample of all axes.</summary>
    public int FrameBytes { get; }

    /// <summary>True if a text holds hexadecimal digits, and not base64.</summary>
    public bool IsHex => _settings.Hex;

    /// <summary>The packing of a field; null if it comes as numbers.</summary>
    public static SampleBytes? Of(TelemetrySettings dataset, string? field) =>
        field is not null && dataset.Decode?.GetValueOrDefault(field) is { Samples: { } type } own ? new(own, type) : null;

    /// <summary>The bytes of one value of a type.</summary>
    public static int WidthOf(string type) => Array.Find(s_types, one => type.StartsWith(one.Name, StringComparison.Ordinal)).Width;

    /// <summary>True if a dataset's messages are only bytes.</summary>
    public static bool AreWholeMessages(TelemetrySettings dataset) => dataset.Decode?.Values.Any(IsOfWholeMessage) == true;

    /// <summary>True if an entry of <c>decode</c> reads the message itself.</summary>
    public static bool IsOfWholeMessage(TelemetryDecoding? settings) => settings is { Samples: not null, From: [Whole] };

    /// <summary>Why the bytes hold no samples; null if they do.</summary>
    public string? Fault(int bytes) =>
        bytes == 0 || bytes % FrameBytes != 0
            ? $"has {bytes} bytes, but one sample of all axes has {FrameBytes}; check 'samples' and 'axes' under 'decode'"
        : bytes / FrameBytes > WindowChecks.MaximumSamples ? $"has more than {WindowChecks.MaximumSamples} samples; send shorter bursts"
        : null;

    /// <summary>The samples of the field's axis. One that is missing, or does not fit a row, is NaN.</summary>
    /// <param name="bytes">Bytes without a <see cref="Fault"/>.</param>
    public double[] Read(ReadOnlySpan<byte> bytes)
    {
        var samples = new double[bytes.Length / FrameBytes];
        var start = (_settings.Axis ?? 0) * _width;
        for (var at = 0; at < samples.Length; at++)
        {
            var number = NumberOf(bytes.Slice(start + (at * FrameBytes), _width));
            var isMissing = _settings.Missing.Count > 0 && _settings.Missing.Contains(number);
            samples[at] = isMissing ? double.NaN : ReadingValue.Fitting((number * _settings.Scale) + _settings.Offset) ?? double.NaN;
        }

        return samples;
    }

    private double NumberOf(ReadOnlySpan<byte> bytes)
    {
        // The value's bytes become the highest of 64 bits, so that a shift keeps the sign.
        var bits = 0UL;
        foreach (var one in bytes)
        {
            bits = (bits << 8) | one;
        }

        var unused = 8 * (sizeof(ulong) - _width);
        bits = _isBigEndian ? bits << unused : BinaryPrimitives.ReverseEndianness(bits);
        if (_isFloat)
        {
            return _width == sizeof(float)
                ? BitConverter.UInt32BitsToSingle((uint)(bits >> unused))
                : BitConverter.UInt64BitsToDouble(bits);
        }

        return _isSigned ? (long)bits >> unused : (long)(bits >> unused);
    }
}
