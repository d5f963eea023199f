using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Channels;
using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Writes a device's history as messages that every broker accepts.</summary>
internal static class HistoryParts
{
    /// <summary>The maximum number of rows in a reply.</summary>
    public const int MaxRows = 500;

    private const int MaxBytes = 4096;

    // Room for braces, keys, numbers and the client's request id, in which each character may be escaped.
    private const int FrameBytes = 330;

    private static readonly string[] s_keys =
    [
        "values",
        "usual",
        "days",
        "hours",
        "rows",
        "ranges",
        "periods",
        "extremes",
        "shown",
        "changes",
        "states",
        "labels",
        "falseAlarms",
        "classes",
    ];

    /// <summary>Builds the messages of a reply, in order.</summary>
    /// <param name="mark">The id that the client gave its request.</param>
    /// <param name="values">The names of a row's values. They are in the first message, with the usual ranges.</param>
    /// <param name="usual">The usual range of each value; empty while the ranges are not known.</param>
    /// <param name="rows">The rows, oldest first. One with a spread shows its means and its extremes.</param>
    /// <param name="states">The device's earlier states, oldest first. They follow the rows in separate messages.</param>
    /// <param name="classes">The classes that answers can name. The last message lists as many as fit.</param>
    /// <param name="labels">The periods that people have labelled. They follow the states in separate messages.</param>
    /// <param name="details">The usual ranges and the mode of each row, and more. They follow the rows in separate messages.</param>
    public static IReadOnlyList<byte[]> Of(
        string mark,
        IReadOnlyList<string> values,
        IReadOnlyList<UsualRange> usual,
        IReadOnlyList<HistoryRow> rows,
        IReadOnlyList<LiveEarlierState>? states = null,
        IReadOnlyList<string>? classes = null,
        IReadOnlyList<LiveLabel>? labels = null,
        HistoryDetails? details = null
    )
    {
        var ranges = usual.ToDictionary(static range => range.Value, static range => new JsonArray(Number(range.Low), Number(range.High)));
        var names = new JsonArray([.. values.Select(static value => JsonValue.Create(value))]);
        var limits = new JsonArray([.. values.Select((_, value) => ranges.GetValueOrDefault(value))]);
        List<JsonObject> parts =
        [
            .. Share([.. rows.Select(RowOf)], LengthOf(names) + LengthOf(limits))
                .Select(static part => new JsonObject { ["rows"] = new JsonArray([.. part]) }),
        ];
        parts[0]["values"] = names;
        parts[0]["usual"] = limits;
        if (rows.Any(static row => row.Spread is not null))
        {
            parts.AddRange(PartsOf("extremes", rows.Select(row => ExtremesOf(row, values.Count))));
        }

        if (details is not null)
        {
            parts[0]["days"] = details.Days;
            if (details.Hours is { } hours)
            {
                parts[0]["hours"] = hours;
            }

            parts.AddRange(DetailsOf(details, rows, values.Count));
        }

        parts.AddRange(PartsOf("states", states ?? [], LiveJson.Default.LiveEarlierState));
        parts.AddRange(PartsOf("labels", labels ?? [], LiveJson.Default.LiveLabel));
        parts.AddRange(PartsOf("falseAlarms", details?.FalseAlarms ?? [], LiveJson.Default.LiveFalseAlarm));
        if (classes is { Count: > 0 })
        {
            parts.Add(
                new()
                {
                    ["rows"] = new JsonArray(),
                    ["classes"] = new JsonArray([.. Share([.. classes.Select(static name => (JsonNode)JsonValue.Create(name))], 0)[0]]),
                }
            );
        }

        return [.. parts.Select((part, index) => MessageOf(mark, index + 1, parts.Count, part))];
    }

    private static byte[] MessageOf(string mark, int part, int parts, JsonObject content)
    {
        var message = new JsonObject
        {
            ["id"] = mark,
            ["part"] = part,
            ["parts"] = parts,
        };
        foreach (var name in s_keys)
        {
            if (content.Remove(name, out var value))
            {
                message[name] = value;
            }
        }

        return Encoding.UTF8.GetBytes(message.ToJsonString());
    }

    // Splits the rows into messages. A row that exceeds the size limit gets a message of its own.
    private static List<List<JsonNode>> Share(IReadOnlyList<JsonNode> rows, int taken)
    {
        var parts = new List<List<JsonNode>> { new() };
        foreach (var row in rows)
        {
            var length = LengthOf(row);
            if (taken > 0 && taken + length > MaxBytes - FrameBytes)
            {
                parts.Add([]);
                taken = 0;
            }

            parts[^1].Add(row);
            taken += length;
        }

        return parts;
    }

    // Includes the comma that follows. The text is ASCII, so characters equal bytes.
    private static int LengthOf(JsonNode node) => node.ToJsonString().Length + 1;

    private static IEnumerable<JsonObject> PartsOf<T>(string name, IReadOnlyList<T> items, JsonTypeInfo<T> type) =>
        PartsOf(name, items.Select(item => JsonSerializer.SerializeToNode(item, type)!)); // No item is null, so no node is null.

    private static IEnumerable<JsonObject> PartsOf(string name, IEnumerable<JsonNode> items) =>
        Share([.. items], 0)
            .Where(static part => part.Count > 0)
            .Select(part => new JsonObject { ["rows"] = new JsonArray(), [name] = new JsonArray([.. part]) });

    // A period begins at each row whose usual ranges or mode differ from those of the row before.
    private static IEnumerable<JsonObject> DetailsOf(HistoryDetails details, IReadOnlyList<HistoryRow> rows, int valueCount)
    {
        var ranges = details.Usual.OfType<ValueRanges>().Distinct().ToList();
        var periods = new List<JsonNode>();
        (int? Range, string? Mode) last = default;
        for (var row = 0; row < rows.Count; row++)
        {
            (int? Range, string? Mode) present = (details.Usual[row] is { } usual ? ranges.IndexOf(usual) : null, rows[row].Mode);
            if (present != last)
            {
                periods.Add(new JsonArray(JsonValue.Create(row), JsonValue.Create(present.Range), JsonValue.Create(present.Mode)));
                last = present;
            }
        }

        return PartsOf("ranges", ranges.Select(one => PairsOf(one, valueCount)))
            .Concat(PartsOf("periods", periods))
            .Concat(PartsOf("changes", details.Changes.Select(ChangeOf)))
            .Concat(PartsOf("shown", details.Shown.Select(CaptionOf)));
    }

    private static JsonNode CaptionOf(KeyValuePair<string, LiveField> field) =>
        new JsonArray(
            JsonValue.Create(field.Key),
            JsonValue.Create(field.Value.Name),
            JsonValue.Create(field.Value.Unit),
            new JsonArray([.. (field.Value.Values ?? []).Select(static name => JsonValue.Create(name))])
        );

    private static JsonArray PairsOf(ValueRanges ranges, int valueCount) =>
        new([
            .. ranges
                .Lows.Zip(ranges.Highs, static (low, high) => float.IsNaN(low) ? null : new JsonArray(Number(low), Number(high)))
                .Take(valueCount),
        ]);

    private static JsonArray ExtremesOf(HistoryRow row, int valueCount) =>
        PairsOf(new(row.Spread?.Lows ?? row.Values, row.Spread?.Highs ?? row.Values), valueCount);

    private static JsonNode ChangeOf(LiveStateChange change) =>
        new JsonArray(TimeOf(change.Time), JsonValue.Create(change.State), JsonValue.Create(change.Text));

    private static JsonNode RowOf(HistoryRow row) =>
        new JsonArray([TimeOf(row.Time), .. (row.Spread?.Means ?? row.Values).Select(static value => Number(value))]);

    private static JsonValue TimeOf(DateTimeOffset time) =>
        JsonValue.Create(time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture));

    // The shortest text that gives the float back. A missing value is null.
    private static JsonValue? Number(double value) => float.IsFinite((float)value) ? JsonValue.Create((float)value) : null;
}
