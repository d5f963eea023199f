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
    /// <summary>The maximum number of rows in a reply. If there are more, this many are chosen evenly over time.</summary>
    public const int MaxRows = 500;

    private const int MaxBytes = 4096;

    // Braces, numbers and the client's mark, each letter of which may be escaped.
    private const int FrameBytes = 300;

    /// <summary>The messages in order.</summary>
    /// <param name="mark">The client's own mark.</param>
    /// <param name="values">The names of a row's values. The first message has them, and what is usual.</param>
    /// <param name="usual">What is usual for the values; none while that is not known.</param>
    /// <param name="rows">The oldest first.</param>
    /// <param name="states">
    /// What the device showed, the oldest first. Messages of their own have it after the rows; clients that do not know it find no rows
    /// there.
    /// </param>
    /// <param name="classes">The classes that answers can name. The last message has them, as many as fit.</param>
    /// <param name="labels">The times that people have given a class. Messages of their own have them after the states.</param>
    public static IReadOnlyList<byte[]> Of(
        string mark,
        IReadOnlyList<string> values,
        IReadOnlyList<UsualRange> usual,
        IReadOnlyList<HistoryRow> rows,
        IReadOnlyList<LiveEarlierState>? states = null,
        IReadOnlyList<string>? classes = null,
        IReadOnlyList<LiveLabel>? labels = null
    )
    {
        var ranges = usual.ToDictionary(static range => range.Value, static range => new JsonArray(Number(range.Low), Number(range.High)));
        var names = new JsonArray([.. values.Select(static value => JsonValue.Create(value))]);
        var limits = new JsonArray([.. values.Select((_, value) => ranges.GetValueOrDefault(value))]);
        List<JsonObject> parts =
        [
            .. Share([.. TimeSpread.Of(rows, MaxRows).Select(RowOf)], LengthOf(names) + LengthOf(limits))
                .Select(static part => new JsonObject { ["rows"] = new JsonArray([.. part]) }),
        ];
        parts[0]["values"] = names;
        parts[0]["usual"] = limits;
        parts.AddRange(PartsOf("states", states ?? [], LiveJson.Default.LiveEarlierState));
        parts.AddRange(PartsOf("labels", labels ?? [], LiveJson.Default.LiveLabel));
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
        foreach (var name in (string[])["values", "usual", "rows", "states", "labels", "classes"])
        {
            if (content.Remove(name, out var value))
            {
                message[name] = value;
            }
        }

        return Encoding.UTF8.GetBytes(message.ToJsonString());
    }

    // A row that is longer than a message has one of its own.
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

    // With the comma that follows. The text has no letters beyond ASCII.
    private static int LengthOf(JsonNode node) => node.ToJsonString().Length + 1;

    private static IEnumerable<JsonObject> PartsOf<T>(string name, IReadOnlyList<T> items, JsonTypeInfo<T> type) =>
        Share([.. items.Select(item => JsonSerializer.SerializeToNode(item, type)!)], 0) // No null goes in.
            .Where(static part => part.Count > 0)
            .Select(part => new JsonObject { ["rows"] = new JsonArray(), [name] = new JsonArray([.. part]) });

    private static JsonNode RowOf(HistoryRow row) =>
        new JsonArray([
            JsonValue.Create(row.Time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture)),
            .. row.Values.Select(static value => Number(value)),
        ]);

    // A missing value is null. A float holds six digits for sure.
    private static JsonValue? Number(double value) =>
        double.IsFinite(value)
            ? JsonValue.Create(double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture))
            : null;
}
