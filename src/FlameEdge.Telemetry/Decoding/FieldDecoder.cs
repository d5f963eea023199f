using System.Globalization;
using System.Numerics;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Decoding;

/// <summary>Makes a field's number of the texts in a message, as an entry of <c>decode</c> describes it.</summary>
internal sealed class FieldDecoder(TelemetryDecoding settings)
{
    private const int DigitBits = 4;
    private const int FloatBits = 32;

    private readonly bool _readsBits = settings is not { Hex: false, Bits: [], Type: "unsigned", From.Count: <= 1 };

    /// <summary>The paths after the first one.</summary>
    public JsonPath[] FurtherPaths { get; } = [.. settings.From.Skip(1).Select(static path => new JsonPath(path))];

    /// <summary>The decoder of a field; null if the field is read as it comes.</summary>
    public static FieldDecoder? Of(TelemetrySettings dataset, string? field) =>
        field is not null && dataset.Decode?.GetValueOrDefault(field) is { } own ? new(own) : null;

    /// <summary>The path at which a field is read.</summary>
    public static string PathOf(TelemetrySettings dataset, string field) =>
        dataset.Decode?.GetValueOrDefault(field) is { From: [var first, ..] } ? first : field;

    /// <summary>The number; NaN for a missing one, and null if the texts do not fit the settings.</summary>
    /// <param name="texts">The text at each path.</param>
    public double? Read(params ReadOnlySpan<string> texts)
    {
        foreach (var text in texts)
        {
            if (StateText.IsMissing(text))
            {
                return double.NaN;
            }
        }

        var number = _readsBits ? NumberOf(texts) : ReadingValue.Of(texts[0]);
        return number is not { } value ? null
            : settings.Missing.Contains(value) ? double.NaN
            : ReadingValue.Fitting((value * settings.Scale) + settings.Offset);
    }

    private double? NumberOf(ReadOnlySpan<string> texts)
    {
        var (all, width) = (BigInteger.Zero, 0);
        foreach (var text in texts)
        {
            if (PartOf(text, isRegister: texts.Length > 1) is not var (part, bits) || width + bits > DecodingKeys.MaxBits)
            {
                return null;
            }

            all = (all << bits) | part;
            width += bits;
        }

        var (low, count) = settings.Bits is [var one, var other] ? (Math.Min(one, other), Math.Abs(one - other) + 1) : (0, width);
        if (count > DecodingKeys.WidestValue || (low + count > width && (settings.Hex || texts.Length > 1)))
        {
            return null;
        }

        return ValueOf((ulong)((all >> low) & ((BigInteger.One << count) - 1)), count);
    }

    private double? ValueOf(ulong bits, int count) =>
        (settings.Type, count) switch
        {
            ("float", FloatBits) => BitConverter.UInt32BitsToSingle((uint)bits),
            ("float", DecodingKeys.WidestValue) => BitConverter.UInt64BitsToDouble(bits),
            ("float", _) => null,
            ("signed", _) => (long)(bits << (DecodingKeys.WidestValue - count)) >> (DecodingKeys.WidestValue - count),
            _ => bits,
        };

    private (BigInteger Bits, int Count)? PartOf(string text, bool isRegister)
    {
        if (settings.Hex)
        {
            return
                HexText.DigitsOf(text) is { Length: <= DecodingKeys.MaxBits / DigitBits } digits
                && !(isRegister && digits.Length * DigitBits > DecodingKeys.RegisterBits)
                ? (
                    BigInteger.Parse($"0{digits}", NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture),
                    isRegister ? DecodingKeys.RegisterBits : digits.Length * DigitBits
                )
                : null;
        }

        // A single number has the width that the settings need. Gateways write a register with or without a sign.
        var count =
            isRegister ? DecodingKeys.RegisterBits
            : settings.Bits.Count > 0 ? DecodingKeys.WidestValue
            : settings.Type == "float" ? FloatBits
            : DecodingKeys.RegisterBits;
        if (!decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) || !decimal.IsInteger(number))
        {
            return null;
        }

        var whole = new BigInteger(number);
        var size = BigInteger.One << count;
        return whole >= -size / 2 && whole < size ? (whole & (size - 1), count) : null;
    }
}
