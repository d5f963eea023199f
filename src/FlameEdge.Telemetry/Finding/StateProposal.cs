namespace FlameEdge.Telemetry.Finding;

/// <summary>Adds the states to a proposal. A retained message is enough, because many such sensors send a few times a day.</summary>
internal sealed class StateProposal(ReadTopics read, List<SensorSource> sources, List<SurveyedTopic> topics)
{
    private List<FoundDataset> Datasets => read.List.All;

    public void Add()
    {
        // States join the measurements of their devices, so that a device is shown once.
        foreach (var group in Unread())
        {
            var joins = Enumerable.Range(0, Datasets.Count).Select(place => JoinOf(group, place)).OfType<Join>();
            foreach (var join in joins.OrderByDescending(static join => join.SharedDevices))
            {
                Apply(group, join);
            }
        }

        // A group may have more states than one dataset.
        List<LeftOut> unread = [];
        for (var before = -1; before < Datasets.Count; )
        {
            before = Datasets.Count;
            unread = [.. Unread().SelectMany(AddAlone)];
        }

        read.LeftOut.AddRange(unread);
    }

    private List<StateGroup> Unread() =>
        [
            .. SourceGroup
                .Of([
                    .. sources
                        .Select(source => source.With(read.Unread(source, source.States)))
                        .Where(static source => source.Fields.Count > 0),
                ])
                .Select(static group => new StateGroup(group)),
        ];

    private IEnumerable<LeftOut> AddAlone(StateGroup group)
    {
        var count = Datasets.Count;
        var why = read.List.WhyFull;
        if (why is null)
        {
            var draft = group.Alone(topics);
            why = read.Add(draft, read.Try(draft).Topics, []);
        }

        Datasets[count..].ForEach(group.AddRules);
        return group.Topics.IsSubsetOf(read.Closed) ? [] : group.Names.Select(name => new LeftOut(name, why));
    }

    private Join? JoinOf(StateGroup group, int place)
    {
        var dataset = Datasets[place];
        var before = new DatasetDraft(dataset.Telemetry);
        if (
            group.Beside(dataset) is not { } draft
            || !draft.Filters.Except(before.Filters, StringComparer.Ordinal).All(read.Filters.IsUsable)
        )
        {
            return null;
        }

        var added = group.Names.Except(before.Settings.States ?? []).ToList();
        var found = read.Try(draft.Settings).Topics.FindAll(topic => topic.Fields.Overlaps(added));
        var shared = found.Count(topic => topic.HasNumbers || topic.Devices.Any(dataset.Devices.Contains));
        var isOfProduct = dataset.IsOfProduct && found.Count > 0 && draft.Settings.Topics.Count == 0;
        return shared > 0 || (isOfProduct && group.Alone(topics).Settings.OfflineTopic is null)
            ? new(place, draft, added, found, shared)
            : null;
    }

    private void Apply(StateGroup group, Join join)
    {
        if (join.Topics.Exists(topic => join.States.Exists(name => read.IsRead(topic.Topic.Name, name)) || read.IsWatched(topic)))
        {
            return;
        }

        var dataset = Datasets[join.Place];
        var devices = join.Topics.SelectMany(static topic => topic.Devices).Where(static device => device.Length > 0).ToList();
        Datasets[join.Place] = dataset with
        {
            Telemetry = join.Draft.ToJson(),
            Devices = [.. dataset.Devices.Union(devices).Order(StringComparer.Ordinal)],
        };
        if (
            join.States.Exists(StateNames.IsEvent)
            && join.Topics.Exists(static topic => topic.HasNumbers)
            && !dataset.Devices.Except(devices).Any()
        )
        {
            dataset.Monitor.Remove(DatasetList.FirstSilentAfter);
        }

        group.AddRules(dataset);
        read.Note(join.Topics);
    }

    private sealed record Join(int Place, DatasetDraft Draft, List<string> States, List<TopicTrial> Topics, int SharedDevices);
}
