using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>The one rule for marks of quality, in messages and in files. A value with a bad mark is missing.</summary>
/// <param name="hasCodes">True if the sender is known to use the codes of OPC.</param>
internal sealed class QualityMarks(bool hasCodes)
{
    /// <summary>The usual code for a good value. OPC has further good codes up to 255.</summary>
    public const int GoodCode = 192;

    /// <summary>A column with more different values holds a measurement.</summary>
    public const int MostCodes = 16;

    private const int LastGoodCode = 255;

    // In a status code of OPC UA, the highest of 32 bits means bad.
    private const double BadStatus = 1L << 31;

    // IO-Link masters answer with the codes of HTTP.
    private const int FirstErrorCode = 400;

    private bool _hasCodes = hasCodes;

    /// <summary>True if a key that could be a quality is a measurement here, as <c>q</c> for reactive power.</summary>
    public bool IgnoresCodes { get; init; }

    /// <summary>True for a key or a column that can hold the codes of OPC.</summary>
    public static bool IsKeyOfCodes(string key) => key.ToLowerInvariant() is "q" or "quality" or "dataintegrity" or "opcquality";

    /// <summary>True for a key or a column that can hold a quality.</summary>
    public static bool IsKey(string key) => IsKeyOfCodes(key) || key.ToLowerInvariant() is "qc" or "status" or "statuscode";

    /// <summary>True for a good code of OPC.</summary>
    public static bool IsGoodCode(double code) => code is >= GoodCode and <= LastGoodCode;

    /// <summary>Judges the text of a mark. Any key that is not known holds the codes of OPC.</summary>
    public static Quality Of(string key, string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var code) ? Of(key, code)
        : text.StartsWith("bad", StringComparison.OrdinalIgnoreCase) ? Quality.Bad
        : text.Equals("false", StringComparison.OrdinalIgnoreCase) && !IsStatus(key) ? Quality.Bad
        : Quality.Good;

    /// <summary>Judges a mark in a JSON message.</summary>
    public static Quality Of(string key, JsonElement mark) =>
        mark.ValueKind switch
        {
            JsonValueKind.Number when mark.TryGetDouble(out var code) => Of(key, code),
            JsonValueKind.String or JsonValueKind.False => Of(key, mark.ToString()),
            JsonValueKind.Object when mark.TryGetProperty("Code"u8, out var inner) && inner.ValueKind == JsonValueKind.Number => Of(
                key,
                inner
            ),
            _ => Quality.Good,
        };

    /// <summary>Judges the marks beside a value, in an object such as <c>{"v":180,"q":192}</c>. The worst one counts.</summary>
    public static Quality In(JsonElement item)
    {
        var worst = Quality.Good;
        foreach (var member in item.EnumerateObject())
        {
            if (KeyOf(JsonMarshal.GetRawUtf8PropertyName(member)) is { } key && Of(key, member.Value) is var quality && quality > worst)
            {
                worst = quality;
            }
        }

        return worst;
    }

    /// <summary>True for an object that reports a failed read in place of its value.</summary>
    public static bool IsError(JsonElement item) =>
        item.TryGetProperty("error"u8, out _)
        || (item.TryGetProperty("code"u8, out var code) && ReadingValue.Of(code) >= FirstErrorCode)
        || In(item) == Quality.Bad;

    /// <summary>True if the value is missing. The first 192 shows that other numbers are bad.</summary>
    public bool IsBad(Quality quality)
    {
        _hasCodes |= quality == Quality.GoodCode && !IgnoresCodes;
        return quality == Quality.Bad || (quality == Quality.OtherCode && _hasCodes);
    }

    private static bool IsStatus(string key) => key.StartsWith("status", StringComparison.OrdinalIgnoreCase);

    private static Quality Of(string key, double code) =>
        key.Equals("qc", StringComparison.OrdinalIgnoreCase) ? (code == 0 ? Quality.Bad : Quality.Good)
        : IsStatus(key) ? (code is >= BadStatus or < -ushort.MaxValue ? Quality.Bad : Quality.Good)
        : code == GoodCode ? Quality.GoodCode
        : IsGoodCode(code) ? Quality.Good
        : Quality.OtherCode;

    // This runs for each member of each item, so it makes no text.
    private static string? KeyOf(ReadOnlySpan<byte> name) =>
        name switch
        {
            [(byte)'q'] => "q",
            [(byte)'q', (byte)'c'] => "qc",
            { Length: < 6 } => null,
            _ when name.SequenceEqual("quality"u8) || name.SequenceEqual("Quality"u8) || name.SequenceEqual("dataintegrity"u8) => "quality",
            _ when name.SequenceEqual("Status"u8) || name.SequenceEqual("StatusCode"u8) || name.SequenceEqual("statusCode"u8) => "status",
            _ => null,
        };
}
