using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the form and the fields of each topic.</summary>
internal static class SensorSources
{
    // Real clocks are sometimes set back, and some readings arrive late.
    private const int RisesForAFall = 4;

    /// <summary>The sources of some topics. Topics that cannot be read are added to <paramref name="leftOut"/>.</summary>
    public static List<SensorSource> Of(IEnumerable<SurveyedTopic> topics, List<LeftOut> leftOut)
    {
        List<SensorSource> sources = [];
        foreach (var sender in topics.GroupBy(static topic => SparkplugTopic.Of(topic.Name)?.Data ?? topic.Name, StringComparer.Ordinal))
        {
            var levels = sender.Key.Split('/');
            var sparkplug = SparkplugTopic.Of(sender.Key);
            var seen = sparkplug is null ? UsualForm(levels, sender.First()) : SparkplugValues.Of(sparkplug, sender);
            if (seen.Readings.Count == 0)
            {
                leftOut.Add(new(sender.Key, seen.Form));
                continue;
            }

            if (sparkplug is not null)
            {
                levels[SparkplugValues.KindLevel] = "+";
            }

            var source = SourceOf(levels, [.. sender], seen);
            sources.Add(IsOneValue(source, seen) ? AsPlain(source, seen) : source);
        }

        return [.. sources.Where(static source => source.Form != SeenMessage.Plain), .. Siblings(sources, leftOut)];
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

    private static SensorSource SourceOf(string[] levels, List<SurveyedTopic> topics, SeenMessage seen)
    {
        var keys = DeviceKeys.Of(seen.Form, levels, seen.Readings);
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

        var kinds = traces
            .Values.Where(trace => !keys.Contains(trace.Name))
            .Select(trace => (Trace: trace, Why: FieldKinds.WhyNot(trace, traces.ContainsKey("battery"))))
            .ToList();
        return new()
        {
            Form = seen.Form,
            Levels = levels,
            Topics = topics,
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
            source is { Form: "json", DeviceFields: [], Levels.Length: > 1 }
            && (source.Fields.Count > 0 ? source.Fields : source.States) is [{ Samples: 0 } only]
            && JsonItem.IsValueKey(only.Name)
            && seen.Readings.Count <= source.Topics[0].Messages.Length
        );

    private static SensorSource AsPlain(SensorSource source, SeenMessage seen)
    {
        string[] levels = [.. source.Levels];
        var isComponent = levels is [.., "sensor" or "binary_sensor" or "text_sensor" or "switch" or "select", _, "state"];
        var hasWords =
            seen.Form == SeenMessage.Plain
            && 2 * seen.Readings.Count(static reading => reading[0].Number is not null) <= seen.Readings.Count;

        // In plant/compressor/status, the words are the status of the compressor.
        var level = hasWords && !isComponent && StateNames.IsCondition(levels[^1]) ? levels.Length - 1 : TopicWords.FieldLevel(levels);
        var trace = new FieldTrace(levels[level]);
        foreach (var value in seen.Readings.SelectMany(static reading => reading).Where(static value => JsonItem.IsValueKey(value.Name)))
        {
            trace.Add(string.Empty, value);
        }

        levels[level] = SensorSource.FieldPlace;
        var why = FieldKinds.WhyNot(trace, hasBattery: false);
        if (why == FieldKinds.State && IsSwitch(trace, source.Levels))
        {
            why = "settings";
        }

        return new()
        {
            Form = SeenMessage.Plain,
            Levels = levels,
            Topics = source.Topics,
            Fields = why is null ? [trace] : [],
            States = why == FieldKinds.State ? [trace] : [],
            Others = why is null or FieldKinds.State ? [] : [new(source.Name, why)],
        };
    }

    private static bool IsSwitch(FieldTrace trace, string[] levels) =>
        levels switch
        {
            [.., "binary_sensor", _, _] => false,
            [.., "switch" or "light" or "select", _, "state"] => true,
            [.., "status" or "state"] => trace.IsYesNo && StateNames.RuleOf(trace) is null && !StateNames.IsEvent(trace.Name),
            _ => false,
        };

    // A retained value next to live ones is usually a setting, or was left by an earlier firmware.
    private static IEnumerable<SensorSource> Siblings(List<SensorSource> sources, List<LeftOut> leftOut)
    {
        var plain = sources.FindAll(static source => source.Form == SeenMessage.Plain);
        leftOut.AddRange(plain.SelectMany(static source => source.Others));
        return plain
            .Where(static source => source.Fields.Count + source.States.Count > 0)
            .GroupBy(static source => (string.Join('/', source.Levels), source.IsLive || source.States.Count > 0, source.States.Count))
            .Select(static siblings => new SensorSource
            {
                Form = SeenMessage.Plain,
                Levels = siblings.First().Levels,
                Topics = [.. siblings.SelectMany(static source => source.Topics)],
                Fields = [.. siblings.SelectMany(static source => source.Fields)],
                States = [.. siblings.SelectMany(static source => source.States)],
            });
    }
}
