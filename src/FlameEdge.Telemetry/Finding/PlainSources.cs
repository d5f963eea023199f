using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Telemetry.Finding.Products;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Joins topics with one value each, such as <c>attic/heat</c> and <c>attic/rh</c>, to the fields of their devices.</summary>
/// <param name="leftOut">Receives the topics that are not read.</param>
/// <param name="unwanted">See <see cref="SensorSources.Unwanted"/>.</param>
internal sealed class PlainSources(List<LeftOut> leftOut, HashSet<string> unwanted, Descriptions descriptions)
{
    private readonly List<SensorSource> _values = [];

    public void Add(SensorSource topic, SeenMessage seen)
    {
        var product = topic.Product is { FieldLevel: >= 0 } known ? known : null;
        var level = product?.FieldLevel ?? FieldLevel(topic.Levels, seen);
        var value = ValueOf(topic with { Product = product }, seen, level);
        if (product?.Meanings[level] != TopicPattern.Entity)
        {
            _values.Add(value);
            return;
        }

        // A state keeps the entity's name, because its alarm depends on it. All measurements share one field.
        var trace = value.Fields[0];
        var why = new SenderFields([trace.Name]).WhyNot(trace) ?? (FieldKinds.IsCounter(trace.Name, [trace]) ? FieldKinds.Counters : null);
        if (why is null || (why == FieldKinds.State && (trace.IsYesNo || StateNames.RuleOf(trace) is not null)))
        {
            _values.Add(why is null ? ValueOf(topic, seen, topic.Levels.Length - 1) : value);
        }
        else
        {
            leftOut.Add(new(topic.Name, why));
        }

        // An entity that is unavailable may come back with a measurement.
        if (why is not null && trace.Count + trace.Texts.Count > 0)
        {
            unwanted.Add(topic.Name);
        }
    }

    /// <summary>A device's live measurements, its states and its retained values, which are often settings, are a source each.</summary>
    public List<SensorSource> Join() =>
        [
            .. from device in _values.GroupBy(static value => string.Join('/', value.Levels), StringComparer.Ordinal)
            from siblings in Sort([.. device]).GroupBy(static value => (value.IsLive || value.States.Count > 0, value.States.Count))
            select siblings.First() with
            {
                Topics = [.. siblings.SelectMany(static value => value.Topics)],
                Fields = [.. siblings.SelectMany(static value => value.Fields)],
                States = [.. siblings.SelectMany(static value => value.States)],
            },
        ];

    // In plant/compressor/status, the words are the status of the compressor.
    private static int FieldLevel(string[] levels, SeenMessage seen)
    {
        var isComponent = levels is [.., "sensor" or "binary_sensor" or "text_sensor", _, "state"];
        var hasWords =
            seen.Form == SeenMessage.Plain
            && 2 * seen.Readings.Count(static reading => reading[0].Number is not null) <= seen.Readings.Count;
        return hasWords && !isComponent && StateNames.IsCondition(levels[^1]) ? levels.Length - 1 : TopicWords.FieldLevel(levels);
    }

    private SensorSource ValueOf(SensorSource topic, SeenMessage seen, int level)
    {
        var end = topic.Product?.Meanings[level] == TopicPattern.Fields ? topic.Levels.Length : level + 1;
        var name = string.Join('/', topic.Levels[level..end]);
        var trace = new FieldTrace(name)
        {
            Description = descriptions.Of(topic.Topics[0].Name)?.GetValueOrDefault(string.Empty) is { } own
                ? own.Role == FieldRole.Unknown
                    ? topic.Product?.Rule.DescriptionOf(name)?.Or(own) ?? own
                    : own
                : topic.Product?.Rule.DescriptionOf(name),
        };
        foreach (var value in seen.Readings.SelectMany(static reading => reading).Where(static value => JsonItem.IsValueKey(value.Name)))
        {
            trace.Add(string.Empty, value);
        }

        return new()
        {
            Form = SeenMessage.Plain,
            Levels = [.. topic.Levels[..level], SensorSource.FieldPlace, .. topic.Levels[end..]],
            Topics = topic.Topics,
            Product = topic.Product,
            QualityField = topic.QualityField,
            Fields = [trace],
        };
    }

    private static bool IsSwitch(FieldTrace trace, string[] levels) =>
        levels is [.., "status" or "state"] and not [.., "binary_sensor", _, _]
        && trace is { IsYesNo: true, Description: not { Role: FieldRole.State } }
        && StateNames.RuleOf(trace) is null
        && !StateNames.IsEvent(trace.Name);

    private IEnumerable<SensorSource> Sort(List<SensorSource> device)
    {
        var fields = new SenderFields([.. device.Select(static value => value.Fields[0].Name)], device[0].Product?.Rule);
        foreach (var value in device)
        {
            var why = fields.WhyNot(value.Fields[0]);
            why = why == FieldKinds.State && IsSwitch(value.Fields[0], value.Levels) ? FieldKinds.Settings : why;
            if (why is null or FieldKinds.State)
            {
                yield return why is null ? value : value with { Fields = [], States = value.Fields };
            }
            else
            {
                leftOut.Add(new(value.Name, why));
            }
        }
    }
}
