using System.Text;
using System.Text.Unicode;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The form of a message and its values, found without any settings.</summary>
/// <param name="Form">
/// A dataset's <c>format</c>, or <see cref="Plain"/>. If there are no readings, the reason why the message cannot be read.
/// </param>
/// <param name="Readings">The values of each object or line.</param>
internal sealed record SeenMessage(string Form, List<List<SeenValue>> Readings)
{
    /// <summary>The form of a value that is alone in its message.</summary>
    public const string Plain = "value";

    /// <summary>The tag that holds the measurement of a line of Influx line protocol.</summary>
    public const string Measurement = "_measurement";

    /// <summary>The form of a message that is no text.</summary>
    public const string Binary = "binary";

    /// <summary>The readings of the message, also those that are not listed. For several messages, the fewest that one had.</summary>
    public int FewestReadings { get; init; } = Readings.Count;

    /// <summary>Reads a payload in any format except Sparkplug B.</summary>
    /// <param name="levels">The levels of its topic.</param>
    public static SeenMessage Of(string[] levels, ReadOnlySpan<byte> payload, MessageShape? shape = null)
    {
        if (!PayloadReader.TryFit(ref payload, new()))
        {
            return new(FieldKinds.Text, []);
        }

        if (!Utf8.IsValid(payload) || payload.ContainsAnyInRange((byte)0, (byte)'\b'))
        {
            return new(Binary, []);
        }

        if (payload[0] is (byte)'{' or (byte)'[')
        {
            return JsonValues.Of(levels, payload, shape ?? MessageShape.Usual);
        }

        var text = Encoding.UTF8.GetString(payload);
        var alone = SeenValue.Of(Plain, text.Trim('"'));
        var plain = new SeenMessage(
            Plain,
            [
                [alone],
            ]
        );
        return alone.Number is null
            ? OfInflux(text) ?? CsvValues.Of(text) ?? (text.Length <= StateText.Longest ? plain : new(FieldKinds.Text, []))
            : plain;
    }

    // Tags are texts, even if they look like numbers.
    private static SeenMessage? OfInflux(string text)
    {
        List<List<SeenValue>> readings = [];
        var at = 0;
        while (readings.Count < SeenValue.MaxCount && InfluxLine.SkipToLine(text, ref at) && InfluxLine.Read(text, ref at) is { } line)
        {
            var tags = line
                .Tags.Prepend((Key: Measurement, Text: line.Measurement))
                .Select(static tag => new SeenValue(tag.Key, tag.Text, null));
            var fields = line.Fields.Select(static field => new SeenValue(
                field.Key,
                field.Number is null && !StateNames.IsCondition(field.Key) ? "" : field.Text,
                field.Number
            ));
            readings.Add([.. tags.Concat(fields).Take(SeenValue.MaxCount)]);
        }

        return readings.Count == 0 ? null : new("influx", readings);
    }
}
