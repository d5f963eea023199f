using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Reads and checks a dataset's keys <c>offlineWhen</c> and <c>alarmTopic</c>.</summary>
internal static class ReportKeys
{
    /// <summary>The maximum number of different topics in <c>offlineWhen</c>. Each is a subscription.</summary>
    public const int MaxTopics = 2000;

    /// <summary>The maximum number of values that mean offline.</summary>
    public const int MaxValues = 16;

    /// <summary>The maximum number of further reports about one device.</summary>
    public const int MaxOthers = 7;

    private const string Example = """{ "topic": "gateway/status", "field": "mixer", "is": ["bad"] }""";

    /// <summary>Reads <c>offlineWhen</c>; null if it is absent.</summary>
    public static Dictionary<string, TelemetryOfflineRule>? Read(FieldValue? value) =>
        value
            ?.Mapping(null, $$"""a mapping such as { "mixer": {{Example}} }""")
            ?.Values.ToDictionary(static device => device.Key, static device => RuleOf(device, isFirst: true), StringComparer.Ordinal);

    /// <summary>All reports of an entry of <c>offlineWhen</c>.</summary>
    public static IEnumerable<TelemetryOfflineRule> ReportsOf(TelemetryOfflineRule rule) => (rule.Others ?? []).Prepend(rule);

    /// <summary>The different topics of <c>offlineWhen</c>.</summary>
    public static IEnumerable<string> TopicsOf(TelemetrySettings settings) =>
        (settings.OfflineWhen ?? []).Values.SelectMany(ReportsOf).Select(static report => report.Topic).Distinct(StringComparer.Ordinal);

    /// <summary>The rules between the keys.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Checks(TelemetrySettings settings)
    {
        var rules = settings.OfflineWhen ?? [];
        yield return (
            "offlineWhen",
            rules.Count <= DeviceLimit.Largest && TopicsOf(settings).Count() <= MaxTopics,
            $"name at most {DeviceLimit.Largest} devices and {MaxTopics} different topics"
        );
        foreach (var (device, rule) in rules.SelectMany(static one => ReportsOf(one.Value), static (one, report) => (one.Key, report)))
        {
            yield return ($"offlineWhen.{device}.others", !(rule.Others?.Count > MaxOthers), $"list at most {MaxOthers} further reports");
            var problem = TopicFilter.Problem(rule.Topic);
            yield return ($"offlineWhen.{device}.topic", problem is null, problem ?? string.Empty);
            yield return ($"offlineWhen.{device}.field", rule.Field is null || TelemetryChecks.IsName(rule.Field), "name a path");
            yield return (
                $"offlineWhen.{device}.is",
                rule.Is.Count is > 0 and <= MaxValues,
                $"list 1 to {MaxValues} values that mean offline"
            );
        }

        if (settings.AlarmTopic is { } topic)
        {
            yield return ("alarmTopic", TopicFilter.Problem(topic) is null, TopicFilter.Problem(topic) ?? string.Empty);
            yield return ("alarmTopic", settings.States?.Contains(OpenAlarms.State) == true, $"add '{OpenAlarms.State}' to 'states'");
            yield return ("alarmTopic", settings.DeviceFields.Count == 0, "its topics must name the device; use only 'deviceLevel'");
        }
    }

    private static TelemetryOfflineRule RuleOf(FieldValue value, bool isFirst)
    {
        string[] keys = isFirst ? ["topic", "field", "is", "others", "mode"] : ["topic", "field", "is"];
        if (value.Mapping(keys, $"a mapping such as {Example}") is not { } fields)
        {
            return new();
        }

        var first = isFirst ? fields : null;
        return new()
        {
            Topic = fields.Given("topic")?.Quoted("a topic such as gateway/status") ?? string.Empty,
            Field = fields.Value("field")?.Quoted(),
            Is = fields.Given("is")?.Texts("""["bad"]""") ?? [],
            Others = first
                ?.Value("others")
                ?.Items($"a list such as [{Example}]")
                ?.Select(static one => RuleOf(one, isFirst: false))
                .ToList(),
            Mode = first?.Value("mode")?.OneOf(["all", "any", "latest"]),
        };
    }
}
