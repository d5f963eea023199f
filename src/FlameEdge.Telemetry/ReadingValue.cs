using System.Globalization;
using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>Parses numbers and times as devices write them. NaN means a missing value, and null means an invalid one.</summary>
internal static class ReadingValue
{
    /// <summary>The advice in a warning about a value that is not a number.</summary>
    public const string Remedy = "send a number, true or false, or null for a missing value";

    /// <summary>The advice in a warning about a time that cannot be read.</summary>
    public const string TimeRemedy = "send a number, or ISO 8601 such as 2026-01-05T08:00:11Z";

    // A date must start with a four-digit year and a dash. 01/02/2026 is ambiguous, so it is rejected.
    private const int YearDigits = 4;

    /// <summary>The number in a text: 21.5; true, on or yes (1); false, off or no (0); NaN for no text, null, nan and n/a.</summary>
    public static double? Of(string text) =>
        text.Trim() switch
        {
            var number when double.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out var value) => Fitting(value),
            var word => word.ToLowerInvariant() switch
            {
                "true" or "on" or "yes" => 1,
                "false" or "off" or "no" => 0,
                "" or "null" or "n/a" or "na" or "none" or "unavailable" or "unknown" => double.NaN,
                _ => null,
            },
        };

    /// <summary>The number in a JSON value.</summary>
    public static double? Of(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Number => element.TryGetDouble(out var value) ? Fitting(value) : null,
            JsonValueKind.String => Of(element.GetString()!), // GetString never returns null for a string.
            JsonValueKind.True => 1,
            JsonValueKind.False => 0,
            JsonValueKind.Null => double.NaN,
            _ => null,
        };

    /// <summary>Explains a value that is no number.</summary>
    public static string NoNumber(string? field, string text) =>
        $"field '{field}' holds {ReceivedText.Quote(text)}, which is not a number; {Remedy}";

    /// <summary>Parses a time: a number, or ISO 8601, which is UTC if it names no offset. A missing time has the value NaN.</summary>
    public static ReadingTime? TimeOf(string text)
    {
        var time = text.Trim();
        if (time.Length > YearDigits && time[YearDigits] == '-' && time.AsSpan(0, YearDigits).IndexOfAnyExceptInRange('0', '9') < 0)
        {
            return DateTimeOffset.TryParse(time, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var moment)
                ? new((moment - DateTimeOffset.UnixEpoch).TotalSeconds, ReadingTime.Kinds.Seconds)
                : null;
        }

        return TimeOf(Of(time));
    }

    /// <summary>The time in a JSON value.</summary>
    public static ReadingTime? TimeOf(JsonElement element) =>
        element.ValueKind == JsonValueKind.String ? TimeOf(element.GetString() ?? string.Empty) : TimeOf(Of(element));

    /// <summary>A number as a time whose unit is not named.</summary>
    public static ReadingTime? TimeOf(double? number) => number is { } value ? new(value, ReadingTime.Kinds.Number) : null;

    /// <summary>The value; null if it does not fit a float, and so would be infinite in a row.</summary>
    public static double? Fitting(double value) => double.IsNaN(value) || Math.Abs(value) <= float.MaxValue ? value : null;
}
