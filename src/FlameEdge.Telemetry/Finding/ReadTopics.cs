using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Adds datasets to a proposal so that no field is read twice, here or by another agent.</summary>
/// <param name="unwanted">See <see cref="SensorSources.Unwanted"/>.</param>
internal sealed class ReadTopics(List<SurveyedTopic> topics, HashSet<string> unwanted, SurveyContext context)
{
    private readonly Dictionary<string, HashSet<string>> _fields = new(StringComparer.Ordinal);

    public FilterChoice Filters { get; } = new(context.Filters, DeviceLimit.Default);

    public DatasetList List { get; } = new(context);

    public List<LeftOut> LeftOut { get; } = [];

    /// <summary>The topics from which a dataset gets a measurement.</summary>
    public HashSet<string> Measured { get; } = new(StringComparer.Ordinal);

    /// <summary>The topics that another agent watches, or whose dataset was refused.</summary>
    public HashSet<string> Closed { get; } = new(StringComparer.Ordinal);

    public DatasetTrial Try(TelemetrySettings settings) => new(settings, topics);

    public DatasetTrial Try(DatasetDraft draft) => Try(draft.Without(unwanted).Settings);

    /// <summary>True if a dataset reads a field, also as the first place of a list of one value.</summary>
    public bool IsRead(string topic, string field) =>
        _fields.GetValueOrDefault(topic) is { } read && (read.Contains(field) || read.Contains($"{field}.0"));

    public List<FieldTrace> Unread(SensorSource source, List<FieldTrace> fields) =>
        fields.FindAll(field => !source.Topics.Exists(topic => IsRead(topic.Name, field.Name) || IsReadAsBody(topic.Name, field)));

    /// <summary>Returns the reason to report for the topics that get no dataset.</summary>
    /// <param name="old">Topics that need no dataset.</param>
    public string Add(DatasetDraft draft, List<TopicTrial> read, HashSet<string> old)
    {
        var blocked = read.FindAll(topic =>
            _fields.GetValueOrDefault(topic.Topic.Name)?.Overlaps(topic.Fields) == true || IsWatched(topic)
        );
        var own = read.Except(blocked).Where(topic => !old.Contains(topic.Topic.Name)).ToList();
        foreach (var (part, found) in own.Count == 0 ? [] : Filters.Parts(draft, own, blocked))
        {
            if (List.Add(part.Without(unwanted).With(("mixed", IsMixed(part, found) ? true : null)), found) is { } refusal)
            {
                LeftOut.AddRange(
                    found.Select(static topic => topic.Topic.Name).Where(Closed.Add).Select(topic => new LeftOut(topic, refusal))
                );
            }
            else
            {
                Note(found);
            }
        }

        return own.Count == 0
            ? "the agent cannot read it"
            : "every filter for it would also match topics that are already read, or that you did not name";
    }

    /// <summary>True if another agent watches a device of the topic, which is then closed.</summary>
    public bool IsWatched(TopicTrial topic)
    {
        // Released agents name a device by its number, its component or its EUI alone.
        var former = topic.Topic.Name.Split('/').Where(static level => level.Length > 0 && (TopicWords.IsPart(level) || IsEui(level)));
        List<LeftOut> watched =
        [
            .. from device in topic.Devices
            let agent = former
                .Prepend(device)
                .Select(name => context.Others.WatcherOf(name, topic.Fields))
                .OfType<string>()
                .FirstOrDefault()
            where agent is not null
            select new LeftOut(device.Length == 0 ? topic.Topic.Name : device, $"watched by {agent}"),
        ];
        if (watched.Count > 0 && Closed.Add(topic.Topic.Name) && !Measured.Contains(topic.Topic.Name))
        {
            LeftOut.AddRange(watched);
        }

        return watched.Count > 0;
    }

    public void Note(IEnumerable<TopicTrial> read)
    {
        foreach (var topic in read)
        {
            if (topic.HasNumbers)
            {
                Measured.Add(topic.Topic.Name);
            }

            (_fields.GetValueOrDefault(topic.Topic.Name) ?? (_fields[topic.Topic.Name] = [])).UnionWith(topic.Fields);
        }
    }

    /// <summary>Lets a field that is read as a number be read as a state too, because a later description calls it a fault.</summary>
    public void Reopen(string topic, string field) => _fields.GetValueOrDefault(topic)?.Remove(field);

    // Older searches have named the value of OPC UA by its key Body. They gave no rule to such a state, so that is added again.
    private bool IsReadAsBody(string topic, FieldTrace field) =>
        StateNames.RuleOf(field) is null && (IsRead(topic, $"{field.Name}.Body") || IsRead(topic, $"{field.Name}.Value.Body"));

    private bool IsMixed(DatasetDraft draft, List<TopicTrial> read) =>
        draft.Product is not null
        || (draft.Settings.Format != "sparkplug" && topics.Count(topic => draft.Matches(topic.Name)) > read.Count)
        || (draft.Settings.Topics.Count == 0 && read.Exists(topic => !topic.Fields.SetEquals(read[0].Fields)));

    private static bool IsEui(string level) => level.Length == 16 && level.All(char.IsAsciiHexDigit);
}
