using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Lists the metrics of one Sparkplug node or device.</summary>
internal static class SparkplugValues
{
    /// <summary>The level of a topic that holds the kind of message, such as <c>DDATA</c>.</summary>
    public const int KindLevel = 2;

    /// <summary>Combines the birth and data messages of a sender into one message.</summary>
    public static SeenMessage Of(SparkplugTopic sender, IEnumerable<SurveyedTopic> topics)
    {
        var messages = topics
            .SelectMany(static topic => topic.Messages, static (topic, message) => (SparkplugTopic.Of(topic.Name)?.Kind, Heard: message))
            .Where(static message => message.Kind is "NBIRTH" or "DBIRTH" or "NDATA" or "DDATA")
            .OrderBy(static message => message.Heard.Number);
        HashSet<string> names = new(StringComparer.Ordinal);
        var known = new SparkplugSender(sender, names);
        List<List<SeenValue>> readings = [];
        var why = "measures nothing";
        foreach (var (kind, surveyed) in messages)
        {
            if (SparkplugMessage.Read(surveyed.Payload.Span) is not { IsCompressed: false } message)
            {
                why = "broken or compressed Sparkplug";
                continue;
            }

            if (kind is "NBIRTH" or "DBIRTH")
            {
                names.UnionWith(known.Named(message.Metrics).Select(static named => named.Name).OfType<string>());
                known.Learn(message);
            }

            if (message.Metrics.Exists(known.IsUnknown))
            {
                why = "Sparkplug aliases without a birth";
            }

            if (ValuesOf(known, message).Take(SeenValue.MaxCount).ToList() is [_, ..] values)
            {
                readings.Add(values);
            }
        }

        return new(readings.Count == 0 ? why : "sparkplug", readings);
    }

    private static IEnumerable<SeenValue> ValuesOf(SparkplugSender sender, SparkplugMessage message)
    {
        foreach (var (name, metric) in sender.Named(message.Metrics))
        {
            if (name is null || name.Split('/')[0] is "bdSeq" or "Node Control" or "Device Control" or "Properties")
            {
                continue;
            }

            if (metric.ValuesOf(sender.TypeOf(name, metric)) is { } values)
            {
                var text = metric.Holder == SparkplugMetric.Holders.Boolean ? "yes or no" : string.Empty;
                yield return new(name, text, values[^1]) { Samples = values.Length > 1 ? values.Length : 0, Unit = metric.Unit };
            }
            else if (metric.Text is { } word)
            {
                yield return new(name, word, null);
            }
        }
    }
}
