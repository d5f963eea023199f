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

    // Room for braces, part numbers and the client's request id, in which each character may be escaped.
    private const int FrameBytes = 300;

    /// <summary>Builds the messages of a reply, in order.</summary>
    /// <param name="mark">The id that the client gave its request.</param>
    /// <param name="values">The names of a row's values. They are in the first message, with the usual ranges.</param>
    /// <param name="usual">The usual range of each value; empty while the ranges are not known.</param>
    /// <param name="rows">The rows, oldest first.</param>
    /// <param name="states">
    /// The device's earlier states, oldest first. They follow the rows in separate messages, which older clients read as messages without
    /// rows.
    /// </param>
    /// <param name="classes">The classes that answers can name. The last message lists as many as fit.</param>
    /// <param name="labels">The periods that people have labelled. They follow the states in separate messages.</param>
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
        Share([.. items.Select(item => JsonSerializer.SerializeToNode(item, type)!)], 0) // No item is null, so no node is null.
            .Where(static part => part.Count > 0)
            .Select(part => new JsonObject { ["rows"] = new JsonArray(), [name] = new JsonArray([.. part]) });

    private static JsonNode RowOf(HistoryRow row) =>
        new JsonArray([
            JsonValue.Create(row.Time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture)),
            .. row.Values.Select(static value => Number(value)),
        ]);

    // A missing value is null. A float has six reliable digits.
    private static JsonValue? Number(double value) =>
        double.IsFinite(value)
            ? JsonValue.Create(double.Parse(value.ToString("G6", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture))
            : null;
}
