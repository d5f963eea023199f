using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Readings;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Chooses a dataset's <c>offlineTopic</c>, and its <c>offlineWhen</c> for the devices that this topic does not serve.</summary>
internal sealed class OfflineChoice(List<SurveyedTopic> topics, FilterChoice filters, UnusedReports unused)
{
    // On other topics, ON and 0 are the values of a switch.
    private static readonly HashSet<string> s_sure = Words.Set("availability available lwt online connected");
    private static readonly HashSet<string> s_likely = Words.Set("status state");

    private static readonly string[] s_usualWords = ["offline", "disconnected", "lost"];

    private readonly Dictionary<string, SurveyedTopic> _byName = topics.ToDictionary(static topic => topic.Name, StringComparer.Ordinal);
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
        var used = ReportKeys.TopicsOf(settings).ToHashSet(StringComparer.Ordinal);
        var names = new DeviceNames(settings);
        var served = _seen
            .Where(topic => filter is not null && TopicFilter.Matches(filter, topic))
            .Select(names.Of)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var device in devices.Where(device => settings.OfflineWhen?.ContainsKey(device.Name) != true))
        {
            var own = device.Offline;
            var open = own is null
                ? []
                : own.Others.Reverse().Prepend(own).Skip(!own.NeedsAll && IsServed(device.Name, own) ? 1 : 0).ToList();
            var usable = open.Select(WithWords).Where(report => TryUse(report, used)).Select(JsonOf).ToList();
            if (usable is [var first, .. var others] && (own?.NeedsAll != true || usable.Count == open.Count))
            {
                DescribedKeys.Set(first, others.Count > 0 ? new JsonArray([.. others]) : null, "others");
                DescribedKeys.Set(first, others.Count > 0 ? own?.Mode : null, "mode");
                DescribedKeys.Set(telemetry, first, "offlineWhen", device.Name);
            }
        }

        bool IsServed(string device, OfflineReport report) =>
            filter is not null
            && IsUsual(report)
            && (served.Contains(device) || (!report.IsUnread && TopicFilter.Matches(filter, report.Topic)));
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

    // A profile leaves the words to offlineTopic, but offlineWhen must list them.
    private OfflineReport WithWords(OfflineReport report) =>
        report is { Is: [], IsUnread: false }
        && _byName.GetValueOrDefault(report.Topic) is { Messages: [.., { Payload.Span: [not (byte)'{', ..] }] }
            ? report with
            {
                Is = s_usualWords,
            }
            : report;

    private bool TryUse(OfflineReport report, HashSet<string> used)
    {
        if (WhyUnused(report, used) is { } why)
        {
            unused.Add("availability report", report.Topic, why);
            return false;
        }

        used.UnionWith(report.Is.Length > 0 ? [report.Topic] : []);
        return report.Is.Length > 0;
    }

    private string? WhyUnused(OfflineReport report, HashSet<string> used) =>
        report switch
        {
            _ when TopicFilter.Problem(report.Topic) is not null => "no filter can name this topic",
            _ when !filters.IsUsable(report.Topic) => UnusedReports.Outside,
            { IsUnread: true } => "its template is not understood; write it into 'offlineWhen'",
            { Field: { } field } when !TelemetryChecks.IsName(field) => "its field has no usable name",
            { Is: [] } => _byName.ContainsKey(report.Topic) ? "it does not fit the dataset's devices; write it into 'offlineWhen'" : null,
            _ when used.Count >= ReportKeys.MaxTopics && !used.Contains(report.Topic) =>
                $"a dataset's 'offlineWhen' has at most {ReportKeys.MaxTopics} topics",
            _ => null,
        };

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
            .Where(static report => !report.IsUnread && IsUsual(report))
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
        var partial = devices
            .Select(static device => device.Offline)
            .OfType<OfflineReport>()
            .Where(static report => report.NeedsAll)
            .ToList();
        return candidates
            .Take(TelemetryReading.MaximumCount)
            .FirstOrDefault(filter =>
                IsUsable(filter)
                && !partial.Exists(report => TopicFilter.Matches(filter, report.Topic))
                && !topics.Exists(topic => TopicFilter.Matches(filter, topic.Name) && !reports.Contains(topic.Name))
                && !settings.Fields.Exists(field => TopicFilter.Overlap(settings.Topics.GetValueOrDefault(field, settings.Filter), filter))
            );
    }
}
