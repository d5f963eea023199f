using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Searching;

/// <summary>Collects the messages of a search and proposes datasets from them. Thread-safe.</summary>
/// <param name="prefix">The first level of FlameEdge's own topics.</param>
/// <param name="filters">The topic filters that the user named.</param>
/// <param name="agent">The name of the local agent.</param>
/// <param name="time">Measures the arrival times of messages.</param>
internal sealed class CollectedSensors(string prefix, IReadOnlyList<string> filters, string agent, TimeProvider time)
{
    // The first messages of a late sender show neither its rate nor all its fields. Later proposals wait for more messages.
    private const double SettlingSeconds = 10;
    private const int MaxDoubts = 8;

    private readonly long _start = time.GetTimestamp();
    private readonly TopicSurvey _survey = new(prefix);
    private readonly OtherAgents _others = new(agent);
    private int _proposals;

    /// <summary>The messages of the sensors.</summary>
    public TopicSurvey Survey => _survey;

    /// <summary>Grows whenever a new sender may have appeared, or another agent has freed a device.</summary>
    public int Changes => _survey.Senders + _others.Freed;

    /// <summary>False if a proposal has only the first notes about values that are not read.</summary>
    public bool ListsAllDoubts { get; set; }

    private double Seconds => time.GetElapsedTime(_start).TotalSeconds;

    /// <summary>Adds a message that may come from a sensor.</summary>
    public void Add(TopicMessage message) => _survey.Add(message, Seconds);

    /// <summary>Adds a message from an agent.</summary>
    public void Add(LiveTopic topic, ReadOnlyMemory<byte> payload) => _others.Add(topic, payload);

    /// <summary>
    /// Proposes datasets for the topics that an agent with these settings does not read yet. The settings are not changed.
    /// </summary>
    /// <param name="earlier">Datasets that were proposed before. What they read is not proposed again.</param>
    /// <param name="isOlder">True if an older search has made the settings, so that descriptions must add nothing to them.</param>
    public Proposal Propose(JsonObject? settings, IEnumerable<JsonObject>? earlier = null, bool isOlder = false) =>
        Propose(settings, earlier, isOlder, isOfAll: Interlocked.Increment(ref _proposals) == 1);

    /// <summary>The proposal for an agent without datasets. It lists all that the search leaves out.</summary>
    public Proposal ProposeAll() => Propose(null, null, isOlder: false, isOfAll: true);

    /// <summary>A sentence for each other agent that watches devices of these datasets too.</summary>
    public IEnumerable<string> WatchedTwice(IEnumerable<TelemetrySettings> datasets) =>
        from dataset in datasets
        where _others.HasDevices
        from topic in new DatasetTrial(dataset, _survey.Read().Topics).Topics
        from device in topic.Devices
        group device.Length == 0 ? dataset.Name : device by _others.WatcherOf(device, topic.Fields) into same
        where same.Key is not null
        select $"{same.Key} also watches devices of this gateway, such as {same.First()}. Give each gateway a filter of its own.";

    private Proposal Propose(JsonObject? settings, IEnumerable<JsonObject>? earlier, bool isOlder, bool isOfAll)
    {
        var (topics, skipped, limits) = _survey.Read();
        var now = Seconds;
        var settled = topics.FindAll(topic => isOfAll || topic.FirstSeconds <= now - SettlingSeconds);
        var existing = settings?["telemetry"] as JsonArray ?? [];
        var removed = (earlier ?? []).Where(item => !existing.Any(other => JsonNode.DeepEquals(item, other)));
        List<TelemetrySettings> known =
        [
            .. existing.Concat(removed).SelectMany(static item => TelemetryReading.Read([(byte)'[', .. BytesOf(item), (byte)']']).Sources),
        ];
        var found = new DatasetProposal(
            settled,
            new(filters, now)
            {
                Profiles = EmbeddedProfiles.Read(),
                Existing = known,
                Names = [.. existing.Select(static item => $"{(item as JsonObject)?["name"]}")],
                Others = _others,
                Descriptions = _survey.Descriptions,
            },
            isOlder
        );
        var doubts = Shortened(found.Doubts);
        var media = _survey.Media.ToLookup(topic => known.Exists(topic.IsReadBy));
        var read = media[true].Select(static one => one.Topic).ToHashSet(StringComparer.Ordinal);
        var advice = media[false].DistinctBy(static one => one.Format).Select(static one => one.Advice);
        List<string> notes = [.. found.Notes, .. doubts, .. limits, .. advice, .. LimitModels(found.Datasets, settings)];
        if (isOlder && found.Described.Any(static one => !one.Keys.IsEmpty))
        {
            notes.Add(
                "An older release has made these settings. Start with --again to add the names, units and rules that senders declare."
            );
        }

        return new(
            topics.Count + skipped.Count,
            [
                .. found.Datasets.Select(static one => new ProposedDataset(one.Name, one.Telemetry, one.Monitor, one.Devices, one.Pause)
                {
                    Described = one.Described,
                }),
            ],
            [.. found.LeftOut.Concat(skipped).Where(one => !read.Contains(one.What)).Select(static one => (one.What, one.Why))],
            notes
        )
        {
            Described = found.Described,
            Doubts = doubts,
        };
    }

    private IReadOnlyList<string> Shortened(IReadOnlyList<string> doubts) =>
        ListsAllDoubts || doubts.Count <= MaxDoubts + 1
            ? doubts
            : [.. doubts.Take(MaxDoubts), $"There are {doubts.Count - MaxDoubts} more such notes; flame-edge watch --list prints all."];

    private static byte[] BytesOf(JsonNode? node) => Encoding.UTF8.GetBytes(node?.ToJsonString() ?? "[]");

    private static string[] LimitModels(IReadOnlyList<FoundDataset> datasets, JsonObject? settings)
    {
        var used = MonitorReading
            .Read(BytesOf(settings?["monitors"]))
            .Monitors.Select(static monitor => monitor.Model)
            .OfType<string>()
            .Where(static model => LearnedModelName.Read(model) is not null)
            .Distinct(StringComparer.Ordinal)
            .Count();

        // Fast senders give the most rows to learn from.
        var without = datasets
            .Where(static dataset => dataset.Monitor.ContainsKey("model"))
            .OrderBy(static dataset => dataset.Pause ?? double.MaxValue)
            .Skip(LearnedModelName.Most - used)
            .ToList();
        without.ForEach(static dataset => dataset.Monitor.Remove("model"));
        return without.Count > 0
            ? [$"An agent uses the models of at most {LearnedModelName.Most} jobs, so only the fastest datasets have a 'model'."]
            : [];
    }
}
