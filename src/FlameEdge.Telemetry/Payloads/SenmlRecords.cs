using System.Text.Json;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>The records of one SenML message (RFC 8428), in their order. A base name, time or value holds until the next one.</summary>
internal sealed class SenmlRecords
{
    // Section 4.5.3: smaller times count from the moment of sending.
    private const double MinAbsolute = 1 << 28;

    private string _baseName = string.Empty;
    private double? _baseTime;
    private double _baseValue;
    private JsonElement _record;

    /// <summary>The base name without the colon or slash at its end; null for none.</summary>
    public string? Device => _baseName.Length == 0 ? null : _baseName.TrimEnd(':', '/');

    /// <summary>The record's name with its base name.</summary>
    public string WholeName { get; private set; } = string.Empty;

    /// <summary>True for a list that begins as SenML does: with a base name, or with a name and a value.</summary>
    public static bool Are(JsonElement list) =>
        list.EnumerateArray()
            .Take(2)
            .Any(static record =>
                record.ValueKind == JsonValueKind.Object
                && (TextIn(record, "bn") is not null || (TextIn(record, "n") is not null && HasValue(record)))
            );

    /// <summary>Moves to the next record, which must be a JSON object.</summary>
    public void Enter(JsonElement record)
    {
        _record = record;
        if (TextIn(record, "bn") is { } name)
        {
            _baseName = ReceivedText.Key(name);
        }

        _baseTime = NumberIn(record, "bt") ?? _baseTime;
        _baseValue = NumberIn(record, "bv") ?? _baseValue;
        WholeName = ComposedText.Of(_baseName + TextIn(record, "n"));
    }

    /// <summary>The record's time plus its base time; null if <c>t</c> is not a number.</summary>
    /// <param name="isNamed">True if <c>timeField</c> names this time. A small time above 0 is then read as the device's own clock.</param>
    public ReadingTime? TimeOf(bool isNamed)
    {
        var own = NumberIn(_record, "t");
        if (own is null && _record.TryGetProperty("t"u8, out _))
        {
            return null;
        }

        var time = (_baseTime ?? 0) + (own ?? 0);
        return new(time, time >= MinAbsolute || (isNamed && time > 0) ? ReadingTime.Kinds.Number : ReadingTime.Kinds.Relative);
    }

    /// <summary>The base value to add to a value that a path has found in the record.</summary>
    public double BaseValueOf(JsonPath path, JsonHit hit) =>
        path.Text == "v" || path.Text.EndsWith(".v", StringComparison.Ordinal) || hit.Element.ValueKind == JsonValueKind.Object
            ? hit.Unwrapped.Element.ValueKind == JsonValueKind.Number
                ? _baseValue
                : 0
            : 0;

    private static bool HasValue(JsonElement record) =>
        record.TryGetProperty("v"u8, out _) || record.TryGetProperty("vb"u8, out _) || record.TryGetProperty("vs"u8, out _);

    private static string? TextIn(JsonElement record, string key) =>
        record.TryGetProperty(key, out var text) && text.ValueKind == JsonValueKind.String ? text.GetString() : null;

    private static double? NumberIn(JsonElement record, string key) =>
        record.TryGetProperty(key, out var number) && ReadingValue.Of(number) is { } value && !double.IsNaN(value) ? value : null;
}
