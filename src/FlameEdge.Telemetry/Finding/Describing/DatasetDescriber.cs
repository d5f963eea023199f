using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Finds the names, units, places, rules and reports of a dataset's devices.</summary>
/// <remarks>A description comes first, then the product's profile, the messages, and last the names of fields and topics.</remarks>
internal sealed class DatasetDescriber(
    List<SurveyedTopic> topics,
    List<SensorSource> sources,
    Descriptions descriptions,
    FilterChoice filters,
    UnusedReports unused
)
{
    private readonly ILookup<string, SensorSource> _sources = sources
        .SelectMany(static source => source.Topics, static (source, topic) => (topic.Name, Source: source))
        .ToLookup(static one => one.Name, static one => one.Source, StringComparer.Ordinal);

    private readonly OfflineChoice _offline = new(topics, filters, unused);

    // Each alarm of a sender is raised once, also if several datasets have its device.
    private readonly List<string> _alarmTopics = [];

    /// <summary>Notes a dataset that has the key <c>alarmTopic</c> already.</summary>
    public void Note(TelemetrySettings settings) => _alarmTopics.AddRange(settings.AlarmTopic is { } topic ? [topic] : []);

    /// <summary>The keys for a dataset.</summary>
    /// <param name="read">The topics from which it reads.</param>
    /// <param name="guessed">The <c>alarm.when</c> of a new dataset; null for an existing one, whose rules stay.</param>
    public DescribedKeys Of(TelemetrySettings settings, List<TopicTrial> read, JsonObject? guessed = null)
    {
        var keys = new DescribedKeys([], []);
        var devices = (
            from topic in read
            from name in topic.Devices
            group topic by name into device
            select DeviceOf(settings, device.Key, [.. device])
        )
            .OrderBy(static device => device.Key, StringComparer.Ordinal)
            .ToList();
        AddFields(keys.Monitor, devices);
        AddDevices(keys.Monitor, devices, settings, guessed ?? []);
        _offline.Add(keys.Telemetry, settings, devices);
        AddAlarmTopic(keys.Telemetry, settings, read);
        AddOperatingPoint(keys.Telemetry, settings, read);
        return keys;
    }

    private static void AddFields(JsonObject monitor, List<DescribedDevice> devices)
    {
        var all = devices.SelectMany(static device => device.Fields, static (device, field) => (device.Key, Name: field.Key, field.Value));
        foreach (var field in all.GroupBy(static one => one.Name, StringComparer.Ordinal))
        {
            Add("name", static one => one.Name);
            Add("unit", static one => one.Unit);

            // What several devices agree on also holds for those that come later.
            void Add(string key, Func<FieldDescription, string?> textOf)
            {
                var texts = field.Select(one => (one.Key, Text: textOf(one.Value), IsOwn: one.Value.Subject.Length > 0)).ToList();
                var isCommon =
                    texts.TrueForAll(one => one.Text == texts[0].Text)
                    && !(key == "name" && texts.Exists(static one => one.IsOwn) && texts.Count == 1);
                foreach (var (device, text, _) in texts.Take(isCommon ? 1 : texts.Count).Where(one => one.Text != field.Key))
                {
                    DescribedKeys.Set(monitor, text, isCommon ? ["shown", field.Key, key] : ["devices", device, "shown", field.Key, key]);
                }
            }
        }
    }

    private static void AddDevices(JsonObject monitor, List<DescribedDevice> devices, TelemetrySettings settings, JsonObject guessed)
    {
        var names = devices.SelectMany(static device => new[] { device.Key, device.Shown }.Distinct()).ToLookup(static name => name);
        foreach (var device in devices)
        {
            var isFree = device.Shown != device.Key && device.Shown != LiveTopic.All && names[device.Shown].Count() == 1;
            DescribedKeys.Set(monitor, isFree ? device.Shown : null, "devices", device.Key, "name");
            DescribedKeys.Set(monitor, device.Place, "devices", device.Key, "place");
            foreach (var name in device.Exempt.Where(guessed.ContainsKey))
            {
                DescribedKeys.Set(monitor, new JsonArray(ValueSet.NoFault), "devices", device.Key, "when", name);
            }

            foreach (var (name, rule) in device.Rules.Where(one => settings.States?.Contains(one.Key) == true))
            {
                DescribedKeys.Set(monitor, rule, "devices", device.Key, "when", name);
            }
        }
    }

    private DescribedDevice DeviceOf(TelemetrySettings settings, string name, List<TopicTrial> read)
    {
        var device = new DescribedDevice(name);
        foreach (var topic in read)
        {
            var own = _sources[topic.Topic.Name].ToList();
            var declared = descriptions.Of(topic.Topic.Name) ?? descriptions.Of(FieldDescription.SubjectOf(name));
            foreach (var field in topic.Fields)
            {
                var isAlone = settings.Topics.ContainsKey(field) || (settings.Fields.Count == 1 && declared?.Count == 1);
                var trace = own.SelectMany(static source => source.Fields.Concat(source.States)).FirstOrDefault(one => one.Name == field);
                var described = Descriptions.Find(declared, field) ?? (isAlone ? declared?.GetValueOrDefault(string.Empty) : null);
                device.Add(field, described, own.FirstOrDefault()?.Product?.Rule.DescriptionOf(field), trace);
            }

            device.NoteTopic(topic.Topic.Name, own.FirstOrDefault(), settings, declared?.Values ?? [], descriptions);
        }

        return device;
    }

    private void AddOperatingPoint(JsonObject telemetry, TelemetrySettings settings, List<TopicTrial> read)
    {
        if (settings is { IsMedia: false, HasOnlyStates: false })
        {
            var own = read.SelectMany(topic => _sources[topic.Topic.Name]).Distinct().ToList();
            var hasSignal = (RawSignal.Of(own) ?? RawSignal.SpectrumOf(own)) is not null;
            var sent = own.SelectMany(static source => source.Fields).Where(static one => one.Samples <= 1).Select(static one => one.Name);
            var values = settings.Filter.Length > 0 ? [.. sent] : settings.Fields;
            DescribedKeys.Set(telemetry, OperatingFields.Proposed(values, settings.Fields, hasSignal), OperatingFields.Key);
        }
    }

    private void AddAlarmTopic(JsonObject telemetry, TelemetrySettings settings, List<TopicTrial> read)
    {
        var pattern = read.SelectMany(topic => _sources[topic.Topic.Name])
            .Select(static source => source.Product?.Rule.AlarmTopic)
            .FirstOrDefault();
        if (pattern is null || settings is not { AlarmTopic: null, DeviceFields: [] } || settings.ReadFields.Contains(OpenAlarms.State))
        {
            return;
        }

        var filter = ProductTopic.Filled(pattern, settings.Topics.Values.FirstOrDefault(settings.Filter).Split('/'));
        if (!filters.IsUsable(filter))
        {
            unused.Add("alarm report", filter, UnusedReports.Outside);
        }
        else if (!_alarmTopics.Exists(other => TopicFilter.Overlap(other, filter)))
        {
            _alarmTopics.Add(filter);
            telemetry["alarmTopic"] = filter;
        }
    }
}
