using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Products;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>The datasets that the agent has already. An older search may have named their devices and fields in another way.</summary>
internal sealed class ExistingDatasets
{
    private readonly List<SensorSource> _sources;
    private readonly ReadTopics _read;
    private readonly SurveyContext _context;
    private readonly List<(TelemetrySettings Settings, List<TopicTrial> Topics)> _all;

    // The states that have a topic of their own, by this topic.
    private readonly Dictionary<string, (SurveyedTopic Topic, FieldTrace State)> _plain;
    private readonly Dictionary<TelemetrySettings, (string Filter, FieldTrace State)> _joining = [];

    /// <summary>Notes in <paramref name="read"/> what the datasets read, so that it gets no second dataset.</summary>
    /// <param name="isOlder">True for the settings of an older search, which gain nothing from descriptions yet.</param>
    public ExistingDatasets(List<SensorSource> sources, ReadTopics read, SurveyContext context, bool isOlder)
    {
        (_sources, _read, _context) = (sources, read, context);
        _all = [.. context.Existing.Select(settings => (settings, read.Try(settings).Topics))];
        _plain = sources
            .Where(static source => source.Form == SeenMessage.Plain)
            .SelectMany(static source => source.Topics.Zip(source.States))
            .ToDictionary(static one => one.First.Name, StringComparer.Ordinal);
        var trials = _all.SelectMany(static dataset => dataset.Topics).ToList();
        read.Note(trials);
        NoteAsRead(trials.Select(static trial => trial.Topic.Name));
        if (!isOlder)
        {
            ReopenFaults();
        }

        JoinReports(isOlder);
    }

    /// <summary>What the senders declare about each dataset.</summary>
    public List<(string Dataset, DescribedKeys Keys)> Describe(DatasetDescriber describer)
    {
        List<(string Dataset, DescribedKeys Keys)> described = [];

        // A dataset that has changed since the search added it comes twice, and its present form first.
        foreach (var (settings, topics) in _all.Where(one => IsPresent(one.Settings)))
        {
            var keys = describer.Of(settings, topics);
            if (_joining.TryGetValue(settings, out var join))
            {
                DescribedKeys.Set(keys.Telemetry, (JsonNode)join.Filter, "topics", join.State.Name);
                DescribedKeys.Set(keys.Telemetry, settings.Mixed ? null : true, "mixed");
                DescribedKeys.Set(keys.Monitor, join.State.Description?.Rule?.ToJson(), "alarm", "when", join.State.Name);
            }

            described.Add((settings.Name, keys));
        }

        return described;
    }

    private bool IsPresent(TelemetrySettings settings) =>
        _context.Names.Contains(settings.Name) && _all.Find(one => one.Settings.Name == settings.Name).Settings == settings;

    private void NoteAsRead(IEnumerable<string> topics) =>
        _read.Note(
            topics.Where(_plain.ContainsKey).Select(name => new TopicTrial(_plain[name].Topic) { Fields = { _plain[name].State.Name } })
        );

    // A field that is read as a number needs a second dataset to be a state too.
    private void ReopenFaults()
    {
        var states = (
            from dataset in _all
            from topic in dataset.Topics
            from name in dataset.Settings.States ?? []
            let isOwn = topic.Fields.Contains(name) && _plain.ContainsKey(topic.Topic.Name)
            select (topic.Topic.Name, isOwn ? _plain[topic.Topic.Name].State.Name : name)
        ).ToHashSet();
        var declared =
            from source in _sources
            from state in source.States
            where state.Description is { Subject.Length: > 0, Faults: [_, ..] }
            from topic in source.Topics
            select (topic.Name, state.Name);
        declared.Where(one => !states.Contains(one)).ToList().ForEach(one => _read.Reopen(one.Item1, one.Item2));
    }

    // A report such as Homie's $state is also a state with faults. It joins the dataset of its device, so that the device is shown once.
    private void JoinReports(bool isOlder)
    {
        var patterns = _sources
            .Where(static source => source.Product?.Rule.Offline is not null)
            .SelectMany(static source => source.Topics, static (source, topic) => (topic.Name, source.Product?.Rule.Offline?.Topic))
            .ToLookup(static one => one.Name, static one => one.Topic ?? string.Empty, StringComparer.Ordinal);
        List<string> reports = [];
        foreach (var (settings, topics) in _all)
        {
            var own = (
                from trial in topics
                from pattern in patterns[trial.Topic.Name]
                let report = ProductTopic.Filled(pattern, trial.Topic.Name.Split('/'))
                where IsOpen(report)
                select (Pattern: pattern, Reading: trial.Topic.Name, Report: report)
            ).ToList();
            reports.AddRange(own.Select(static one => one.Report));
            if (own is [var first, ..] && !isOlder && IsPresent(settings))
            {
                Join(settings, first.Pattern, first.Reading, first.Report);
            }
        }

        NoteAsRead(isOlder ? reports : []);
    }

    private bool IsOpen(string topic) =>
        _plain.TryGetValue(topic, out var one) && one.State.Description?.Faults is [_, ..] && !_read.IsRead(topic, one.State.Name);

    private void Join(TelemetrySettings settings, string pattern, string reading, string report)
    {
        var state = _plain[report].State;
        var names = new DeviceNames(settings);
        var filter = ProductTopic.Filled(pattern, settings.Topics.Values.FirstOrDefault(string.Empty).Split('/'));
        if (
            settings is not { Filter: "", DeviceFields: [] }
            || settings.ReadFields.Contains(state.Name)
            || settings.ReadFields.Count() >= TelemetryChecks.MaximumFields
            || !_read.Filters.IsUsable(filter)
            || names.Of(report) != names.Of(reading)
        )
        {
            return;
        }

        var matching = _plain.Keys.Where(topic => TopicFilter.Matches(filter, topic)).ToList();
        if (
            matching.Contains(report)
            && matching.TrueForAll(one => IsOpen(one) && _context.Others.WatcherOf(names.Of(one), [state.Name]) is null)
        )
        {
            _joining[settings] = (filter, state);
            NoteAsRead(matching);
        }
    }
}
