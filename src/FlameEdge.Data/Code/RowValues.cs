using System.Globalization;
using System.Numerics;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Code;

/// <summary>Gives a program's value the form that it has as a cell of a file. The result does not depend on the culture.</summary>
internal static class RowValues
{
    private const string TimeOfDay = "HH:mm:ss.FFFFFFF";
    private const string Time = $"yyyy-MM-dd'T'{TimeOfDay}K";

    /// <summary>
    /// The value without its wrapper: null for <see cref="DBNull"/>, a float for a Half, and null, a text or a bool for JSON.
    /// Other JSON stays as it is.
    /// </summary>
    /// <exception cref="ArgumentException">The JSON cannot be read.</exception>
    public static object? Unwrapped(string column, object? value)
    {
        try
        {
            return value switch
            {
                DBNull or JsonElement { ValueKind: JsonValueKind.Null or JsonValueKind.Undefined } => null,
                JsonElement { ValueKind: JsonValueKind.String } json => json.GetString(),
                JsonElement { ValueKind: JsonValueKind.True or JsonValueKind.False } json => json.GetBoolean(),
                JsonValue node when node.TryGetValue(out JsonElement json) => Unwrapped(column, json),
                JsonValue node when node.TryGetValue(out object? held) => Unwrapped(column, held),
                Half half => (float)half,
                _ => value,
            };
        }
        catch (InvalidOperationException error)
        {
            // This includes a disposed JsonDocument, which a caller must not mistake for a disposed model.
            throw new ArgumentException($"'{column}' is JSON that cannot be read: {error.Message}", nameof(value), error);
        }
    }

    /// <summary>True for a value of a numeric type, and for a JSON number.</summary>
    public static bool IsNumber(object value) =>
        value
            is double
                or float
                or decimal
                or int
                or long
                or short
                or sbyte
                or uint
                or ulong
                or ushort
                or byte
                or nint
                or nuint
                or Int128
                or UInt128
                or BigInteger
                or JsonElement { ValueKind: JsonValueKind.Number };

    /// <summary>The cell for an <see cref="Unwrapped"/> value; empty if it is missing. Null if a cell cannot hold such a value.</summary>
    public static string? CellOf(object? value) =>
        value switch
        {
            string text => text.Trim(),
            null or double.NaN or float.NaN => string.Empty,
            bool isTrue => isTrue ? "true" : "false",
            Enum member => NameOf(member),
            DateTime or DateTimeOffset => ((IFormattable)value).ToString(Time, CultureInfo.InvariantCulture),
            DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
            TimeOnly time => time.ToString(TimeOfDay, CultureInfo.InvariantCulture),
            JsonElement json => json.ValueKind == JsonValueKind.Number ? json.GetRawText() : null,
            IFormattable other when other is TimeSpan or Guid || IsNumber(other) => other.ToString(null, CultureInfo.InvariantCulture),
            IConvertible other => other.ToString(CultureInfo.InvariantCulture).Trim(),
            _ => null,
        };

    /// <summary>The exception for a value that a column cannot take.</summary>
    /// <param name="why">The rest of the sentence, and what to do.</param>
    public static ArgumentException Refusal(string column, object? value, string why, string parameter = "row")
    {
        var shown = value switch
        {
            _ when CellOf(value) is { } cell => $"\"{PlainText.Short(cell)}\"",
            JsonElement { ValueKind: JsonValueKind.Array } or JsonArray => "a JSON list",
            JsonElement or JsonObject => "a JSON object",
            _ => $"of the type {value?.GetType().Name}",
        };
        return new($"'{column}' is {shown}, {why}", parameter);
    }

    // A value without a name is written as its number, for which .NET would take the minus sign of the culture.
    private static string NameOf(Enum member) =>
        member.ToString() is [.., >= '0' and <= '9'] and [not '_' and var first, ..] && !char.IsLetter(first)
            ? ((IConvertible)member).ToDecimal(CultureInfo.InvariantCulture).ToString(CultureInfo.InvariantCulture)
            : member.ToString();
}
