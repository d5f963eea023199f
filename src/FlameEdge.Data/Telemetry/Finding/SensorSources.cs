using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the senders of a broker: first their devices, then their fields, then which of these are junk.</summary>
internal sealed class SensorSources
{
    // Real clocks are sometimes set back, and some readings arrive late.
    private const int RisesForAFall = 4;

    private readonly List<SensorSource> _found = [];
    private readonly PlainSources _plain;

    public SensorSources(List<SurveyedTopic> topics)
    {
        _plain = new(LeftOut, Unwanted);
        var names = topics.Select(static topic => topic.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var sender in topics.GroupBy(static topic => SparkplugTopic.Of(topic.Name)?.Data ?? topic.Name, StringComparer.Ordinal))
        {
            Add(sender, ProductTopic.Of(sender.Key.Split('/'), names.Contains));
        }

        All = DeviceLevels.WithShapes([.. _found, .. _plain.Join()]);
    }

    public List<SensorSource> All { get; }

    /// <summary>The topics that are in no source.</summary>
    public List<LeftOut> LeftOut { get; } = [];

    /// <summary>Those of them that look like a wanted topic, so that a dataset must name them under <c>except</c>.</summary>
    public HashSet<string> Unwanted { get; } = new(StringComparer.Ordinal);

    private void Add(IGrouping<string, SurveyedTopic> sender, ProductTopic? product)
    {
        if (product?.Rule.LeaveOut is { } why)
        {
            LeftOut.Add(new(sender.Key, why));
            Unwanted.Add(sender.Key);
            return;
        }

        var levels = sender.Key.Split('/');
        var sparkplug = SparkplugTopic.Of(sender.Key);
        var seen = sparkplug is null ? UsualForm(levels, sender.First()) : SparkplugValues.Of(sparkplug, sender);
        if (seen.Readings.Count == 0)
        {
            LeftOut.Add(new(sender.Key, seen.Form));
            return;
        }

        if (sparkplug is not null)
        {
            levels[SparkplugValues.KindLevel] = "+";
        }

        if (
            product?.Rule is { DevicesIn: { } holder, DeviceField: { } key }
            && DeviceKeys.TakeMembers(seen.Readings, holder, key) is [_, ..] members
        )
        {
            _found.Add(SourceOf(levels, [.. sender], seen with { Readings = members }, product, [key]) with { DevicesIn = holder });
        }

        var source = SourceOf(levels, [.. sender], seen, product, DeviceKeys.Of(seen, levels, product));
        if (IsOneValue(source, seen))
        {
            _plain.Add(source, seen);
        }
        else
        {
            _found.Add(source);
        }
    }

    private static SeenMessage UsualForm(string[] levels, SurveyedTopic topic)
    {
        var usual = topic
            .Messages.Select(message => SeenMessage.Of(levels, message.Payload.Span))
            .GroupBy(static message => (message.Form, Columns: message.Form == "csv" ? message.Readings[0].Count : 0))
            .OrderBy(static form => form.Count())
            .Last();
        var readings = usual.SelectMany(static message => message.Readings).TakeLast(SeenValue.MaxCount).ToList();
        return new(usual.Key.Form, readings) { FewestReadings = usual.Min(static message => message.Readings.Count) };
    }

    private static SensorSource SourceOf(
        string[] levels,
        List<SurveyedTopic> topics,
        SeenMessage seen,
        ProductTopic? product,
        List<string> keys
    )
    {
        var traces = new OrderedDictionary<string, FieldTrace>(StringComparer.Ordinal);
        var previous = new Dictionary<string, List<SeenValue>>(StringComparer.Ordinal);
        var repeats = 0;
        foreach (var reading in seen.Readings)
        {
            var device = string.Join('/', keys.Select(key => DeviceKeys.TextIn(reading, key)));
            repeats += previous.GetValueOrDefault(device)?.SequenceEqual(reading) == true ? 1 : 0;
            previous[device] = reading;
            foreach (var value in reading.Where(value => traces.Count < SeenValue.MaxCount || traces.ContainsKey(value.Name)))
            {
                (traces.GetValueOrDefault(value.Name) ?? (traces[value.Name] = new(value.Name))).Add(device, value);
            }
        }

        var hasTags = seen.Readings[0].Exists(DeviceKeys.IsField);
        var fields = new SenderFields([.. traces.Keys], product?.Rule);
        var kinds = traces
            .Values.Where(trace => !keys.Contains(trace.Name) && !(hasTags && trace.Name.StartsWith("tags.", StringComparison.Ordinal)))
            .Select(trace => (Trace: trace, Why: fields.WhyNot(trace)))
            .ToList();
        return new()
        {
            Form = seen.Form,
            Levels = levels,
            Topics = topics,
            Product = product,
            Fields = [.. kinds.Where(static kind => kind.Why is null).Select(static kind => kind.Trace)],
            States = [.. kinds.Where(static kind => kind.Why == FieldKinds.State).Select(static kind => kind.Trace)],
            Others =
            [
                .. kinds
                    .Where(static kind => kind.Why is not (null or FieldKinds.State))
                    .Select(static kind => new LeftOut(kind.Trace.Name, kind.Why!)),
            ],
            Numbers = [.. traces.Values.Where(static trace => trace.HasNumbers)],
            ReadingsInMessage = seen.FewestReadings / previous.Count,
            DeviceFields = keys,
            Devices = [.. previous.Keys],
            Columns = seen.Form == "csv" ? seen.Readings[0].ConvertAll(static value => value.Name) : [],
            Times = [.. traces.Values.Where(trace => seen.Form is "json" or "csv" && IsClock(trace, seen.Readings.Count, repeats))],
        };
    }

    // Only a repeated reading may have the same time as the previous one.
    private static bool IsClock(FieldTrace trace, int readings, int repeats) =>
        FieldKinds.IsTime(trace)
        && TelemetryChecks.IsName(trace.Name)
        && trace.Samples == 0
        && trace.Count == readings
        && trace.Stays <= repeats
        && trace.Falls * RisesForAFall <= trace.Rises;

    // {"value":52.1} is a plain value too, if its topic has a level left for the field.
    private static bool IsOneValue(SensorSource source, SeenMessage seen) =>
        seen.Form == SeenMessage.Plain
        || (
            source is { Form: "json", Product.FieldLevel: >= 0 } && seen.Readings[0].Exists(static value => JsonItem.IsValueKey(value.Name))
        )
        || (
            source is { Form: "json", DeviceFields: [], Levels.Length: > 1, Product: null }
            && (source.Fields.Count > 0 ? source.Fields : source.States) is [{ Samples: 0 } only]
            && JsonItem.IsValueKey(only.Name)
            && seen.Readings.Count <= source.Topics[0].Messages.Length
        );
}
