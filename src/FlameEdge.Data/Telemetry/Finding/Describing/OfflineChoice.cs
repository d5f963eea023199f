using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Readings;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Chooses a dataset's <c>offlineTopic</c>, and its <c>offlineWhen</c> for the devices that this topic does not serve.</summary>
internal sealed class OfflineChoice(List<SurveyedTopic> topics, FilterChoice filters)
{
    // On other topics, ON and 0 are the values of a switch.
    private static readonly HashSet<string> s_sure = Words.Set("availability available lwt online connected");
    private static readonly HashSet<string> s_likely = Words.Set("status state");

    private readonly List<string> _seen = [.. topics.Where(IsAvailability).Select(static topic => topic.Name)];

    /// <summary>Adds the keys.</summary>
    public void Add(JsonObject telemetry, TelemetrySettings settings, List<DescribedDevice> devices)
    {
        if (settings.Format == "sparkplug")
        {
            return;
        }

        var filter = settings.OfflineTopic ?? FilterOf(settings, devices);
        DescribedKeys.Set(telemetry, settings.OfflineTopic is null ? filter : null, "offlineTopic");
        var used = (settings.OfflineWhen ?? []).Select(static rule => rule.Value.Topic).ToHashSet(StringComparer.Ordinal);
        var names = new DeviceNames(settings);
        var served = _seen
            .Where(topic => filter is not null && TopicFilter.Matches(filter, topic))
            .Select(names.Of)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var device in devices)
        {
            if (
                device.Offline is { Is: [_, ..] } report
                && !(filter is not null && IsUsual(report) && (served.Contains(device.Name) || TopicFilter.Matches(filter, report.Topic)))
                && IsUsable(report.Topic)
                && (report.Field is null || TelemetryChecks.IsName(report.Field))
                && (used.Contains(report.Topic) || (used.Count < ReportKeys.MaxTopics && used.Add(report.Topic)))
            )
            {
                DescribedKeys.Set(telemetry, JsonOf(report), "offlineWhen", device.Name);
            }
        }
    }

    private static JsonObject JsonOf(OfflineReport report)
    {
        JsonObject json = new() { ["topic"] = report.Topic };
        DescribedKeys.Set(json, report.Field, "field");
        json["is"] = new JsonArray([.. report.Is.Select(static value => (JsonNode?)value)]);
        return json;
    }

    private static bool IsUsual(OfflineReport report) =>
        Array.TrueForAll(report.Is, value =>
            OfflineText.IsOffline(
                Encoding.UTF8.GetBytes(report.Field is null ? value : new JsonObject { [report.Field] = value }.ToJsonString())
            ) == true
        );

    private static bool IsAvailability(SurveyedTopic topic)
    {
        var last = Words.Of(topic.Name[(topic.Name.LastIndexOf('/') + 1)..]);
        var isSure = last.Exists(s_sure.Contains);
        return (isSure || last.Exists(s_likely.Contains))
            && Array.TrueForAll(topic.Messages, message =>
                OfflineText.IsOffline(message.Payload.Span) is not null && (isSure || HasWordOfConnection(message.Payload.Span))
            );
    }

    private static bool HasWordOfConnection(ReadOnlySpan<byte> payload) =>
        Words
            .Of(Encoding.UTF8.GetString(payload))
            .Exists(static word =>
                word.ToLowerInvariant() is "online" or "offline" or "connected" or "disconnected" or "connect" or "disconnect"
            );

    private bool IsUsable(string filter) => TopicFilter.Problem(filter) is null && filters.IsUsable(filter);

    // The report must name its device at the same levels as the readings do, and agree with them before these levels.
    private string? FilterOf(TelemetrySettings settings, List<DescribedDevice> devices)
    {
        if (settings.DeviceLevels.Count == 0 || settings.DeviceFields.Count > 0)
        {
            return null;
        }

        var names = new DeviceNames(settings);
        var own = settings.Topics.Values.FirstOrDefault(settings.Filter).Split('/');
        var count = settings.DeviceLevels.Max() + 1;
        var start = string.Join('/', own.Take(count));
        var known = devices.Select(static device => device.Name).ToHashSet(StringComparer.Ordinal);
        var declared = devices
            .Select(static device => device.Offline)
            .OfType<OfflineReport>()
            .Where(IsUsual)
            .Select(static report => report.Topic)
            .ToList();
        var candidates =
            from topic in declared.Concat(_seen)
            let levels = topic.Split('/')
            where
                levels.Length > count && known.Contains(names.Of(topic)) && TopicFilter.Matches(start, string.Join('/', levels.Take(count)))
            group topic by $"{start}/{string.Join('/', levels.Skip(count))}" into same
            orderby same.Count() descending
            select same.Key;
        var reports = _seen.Concat(declared).ToHashSet(StringComparer.Ordinal);
        return candidates
            .Take(TelemetryReading.MaximumCount)
            .FirstOrDefault(filter =>
                IsUsable(filter)
                && !topics.Exists(topic => TopicFilter.Matches(filter, topic.Name) && !reports.Contains(topic.Name))
                && !settings.Fields.Exists(field => TopicFilter.Overlap(settings.Topics.GetValueOrDefault(field, settings.Filter), filter))
            );
    }
}
