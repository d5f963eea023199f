using System.Text;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads Influx line protocol. A field is named by its key (<c>heat</c>), or by measurement and key (<c>oven.heat</c>).</summary>
internal sealed class InfluxPayload(TelemetrySettings settings, SampleMaker maker) : IPayloadFormat
{
    // InfluxDB's own name for the measurement. Other keys may not begin with an underscore.
    private const string MeasurementKey = "_measurement";
    private readonly string?[] _fields = [.. maker.Fields.Select(static field => field is null ? null : ComposedText.Of(field))];

    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var lines = LinesOf(Encoding.UTF8.GetString(payload), faults);
        var wanted = lines.FindAll(line => Array.Exists(_fields, field => field is not null && IndexOf(field, line) >= 0));

        // Lines of other measurements are normal. They are a fault only if the message has no other lines.
        var parts = (wanted.Count > 0 ? wanted : lines.Take(1)).Select(line => PartOf(topic, line, faults)).OfType<Reading>().ToList();
        return maker.MakeOfParts(topic, parts, () => NumbersIn(lines), faults);
    }

    private static List<InfluxLine> LinesOf(string text, PayloadFaults faults)
    {
        var lines = new List<InfluxLine>();
        var at = 0;
        int? firstBroken = null;
        while (InfluxLine.SkipToLine(text, ref at))
        {
            if (lines.Count == PayloadReader.MaxSamples)
            {
                faults.Add(string.Empty, static () => PayloadReader.TooManySamples);
                break;
            }

            var start = at;
            if (InfluxLine.Read(text, ref at) is { } line)
            {
                lines.Add(line);
            }
            else
            {
                firstBroken ??= start;
            }
        }

        if (firstBroken is not null || lines.Count == 0)
        {
            var shown = ReceivedText.Quote(text[(firstBroken ?? 0)..]);
            faults.Add(string.Empty, () => $"a message is not Influx line protocol at {shown}; send lines such as 'oven,room=a heat=21.5'");
        }

        return lines;
    }

    private static int IndexOf(string name, InfluxLine line) => line.Fields.FindLastIndex(field => Names(name, line, field.Key));

    private static bool Names(string name, InfluxLine line, string key) =>
        name == key
        || (
            name.Length == line.Measurement.Length + 1 + key.Length
            && name[line.Measurement.Length] == '.'
            && name.StartsWith(line.Measurement, StringComparison.Ordinal)
            && name.EndsWith(key, StringComparison.Ordinal)
        );

    private static string? TextOf(string field, InfluxLine line)
    {
        var name = ComposedText.Of(field);
        if (line.Tags.FindLastIndex(tag => tag.Key == name) is >= 0 and var tag)
        {
            return line.Tags[tag].Text;
        }

        return IndexOf(name, line) is >= 0 and var index ? line.Fields[index].Text
            : name == MeasurementKey ? line.Measurement
            : null;
    }

    private static IEnumerable<string> NumbersIn(List<InfluxLine> lines) =>
        lines.SelectMany(static line => line.Fields).Where(static field => field.Number is not null).Select(static field => field.Key);

    private static IEnumerable<string> TextsIn(InfluxLine line) => line.Tags.Select(static tag => tag.Key).Append(MeasurementKey);

    private Reading? PartOf(string topic, InfluxLine line, PayloadFaults faults)
    {
        var keys = settings.DeviceFields;
        var device = keys.Count == 0 ? null : maker.Devices.Of(topic, index => TextOf(keys[index], line), () => TextsIn(line), faults);
        if (keys.Count > 0 && device is null)
        {
            return null;
        }

        var label = settings.ClassField is { } key ? TextOf(key, line) : null;
        var part = new Reading(_fields.Length)
        {
            Device = device,
            Time = TimeOf(line),
            Label = label,
            HasBadMark = IsBad(line),
        };
        var series = SeriesOf(line);
        for (var field = 0; field < _fields.Length; field++)
        {
            if (_fields[field] is { } name && IndexOf(name, line) is >= 0 and var index)
            {
                var (_, text, number) = line.Fields[index];
                if (part.HasBadMark)
                {
                    number = double.NaN;
                }
                else if (maker.States.Has(field))
                {
                    // Line protocol also writes 17i and t.
                    var isWord = number is null or double.NaN || ReadingValue.Of(text) is not null;
                    number = maker.States.CodeOf(isWord ? text : FormattableString.Invariant($"{number}"));
                }

                part.Values[field] = [number ?? double.NaN];
                if (number is null)
                {
                    part.NoteUnreadable(field, ReadingValue.NoNumber(name, text));
                }

                NoteSeries(part.Device ?? maker.Devices.Of(topic), field, series, faults);
            }
        }

        return part;
    }

    // Line protocol writes the code 192 as 192i.
    private bool IsBad(InfluxLine line) =>
        settings.QualityField is { } name
        && TextOf(name, line) is { } text
        && maker.Marks.IsBad(QualityMarks.Of(name, text is [.., >= '0' and <= '9', 'i' or 'u'] ? text[..^1] : text));

    private ReadingTime? TimeOf(InfluxLine line) =>
        settings.TimeField is { } name && TextOf(name, line) is { } text && ReadingValue.TimeOf(text) is { Value: not double.NaN } own
            ? own
            : ReadingValue.TimeOf(line.Time);

    // The class and the quality may be tags. A change of them does not mean a different sensor.
    private string SeriesOf(InfluxLine line) =>
        string.Join(
            ',',
            line.Tags.Where(tag => tag.Key != settings.ClassField && tag.Key != settings.QualityField)
                .Select(static tag => $"{tag.Key}={tag.Text}")
                .Order(StringComparer.Ordinal)
                .Prepend(line.Measurement)
        );

    private void NoteSeries(string device, int field, string series, PayloadFaults faults)
    {
        if (maker.Series.OtherSource(device, field, series) is { } other)
        {
            faults.Warn(
                $"mixed {_fields[field]}",
                $"field '{_fields[field]}' mixes the values of {ReceivedText.QuoteWhole(other)} and {ReceivedText.QuoteWhole(series)}. "
                    + "Name the tag that differs in 'deviceField', or write the measurement and a dot before the field"
            );
        }
    }
}
