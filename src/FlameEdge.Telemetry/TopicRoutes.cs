using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Determines the content of each topic: labels, messages with several fields, or the value of one field.</summary>
internal sealed class TopicRoutes(TelemetrySettings settings, IReadOnlyList<string> fields)
{
    // Comparing a topic with every filter takes longer than reading a small message.
    private readonly Dictionary<string, TopicRoute> _known = new(StringComparer.Ordinal);

    private readonly string[] _ruleTopics = [.. ReportKeys.TopicsOf(settings)];

    /// <summary>The filters to subscribe to. Labels arrive in the same stream, and each applies to the readings after it.</summary>
    public static IReadOnlyList<string> FiltersOf(TelemetrySettings settings) =>
        [
            .. new TopicScope(settings)
                .Filters.Append(settings.Label.Topic)
                .Append(settings.OfflineTopic)
                .Append(settings.AlarmTopic)
                .Concat(ReportKeys.TopicsOf(settings))
                .OfType<string>()
                .Where(static filter => filter.Length > 0)
                .Distinct(),
        ];

    /// <summary>Finds the kinds of content on a topic.</summary>
    public TopicRoute Of(string topic)
    {
        if (!_known.TryGetValue(topic, out var route))
        {
            route = IsExcepted(topic)
                ? TopicRoute.Excepted
                : new(
                    settings.Label.Topic is { } label && TopicFilter.Matches(label, topic),
                    settings.OfflineTopic is { } offline && TopicFilter.Matches(offline, topic),
                    settings.Filter.Length > 0 && TopicFilter.Matches(settings.Filter, topic),
                    PlacesOf(fields, topic),
                    PlacesOf(settings.States ?? [], topic)
                )
                {
                    IsAlarm = settings.AlarmTopic is { } alarm && TopicFilter.Matches(alarm, topic),
                    HasOfflineRules = Array.Exists(_ruleTopics, filter => TopicFilter.Matches(filter, topic)),
                };
            if (_known.Count == settings.MostNames)
            {
                _known.Clear();
            }

            _known[topic] = route;
        }

        return route;
    }

    private bool IsExcepted(string topic) => settings.Except?.Exists(filter => TopicFilter.Matches(filter, topic)) == true;

    private int[] PlacesOf(IReadOnlyList<string> names, string topic) =>
        [
            .. Enumerable
                .Range(0, names.Count)
                .Where(at => settings.Topics.TryGetValue(names[at], out var own) && TopicFilter.Matches(own, topic)),
        ];
}

/// <summary>The kinds of content on a topic.</summary>
/// <param name="IsLabel">Names of classes.</param>
/// <param name="IsOffline">Reports that a device is offline or online.</param>
/// <param name="IsShared">Messages with several fields.</param>
/// <param name="Own">The indices of the fields that have this topic as their own.</param>
/// <param name="OwnStates">The same for states.</param>
internal sealed record TopicRoute(bool IsLabel, bool IsOffline, bool IsShared, int[] Own, int[] OwnStates)
{
    /// <summary>The route of a topic that <c>except</c> names.</summary>
    public static TopicRoute Excepted { get; } = new(false, false, false, [], []);

    /// <summary>True for a topic of <c>alarmTopic</c>.</summary>
    public bool IsAlarm { get; init; }

    /// <summary>True for a topic of <c>offlineWhen</c>.</summary>
    public bool HasOfflineRules { get; init; }

    /// <summary>True if the topic carries values of any field.</summary>
    public bool HasReadings => IsShared || Own.Length + OwnStates.Length > 0;
}
