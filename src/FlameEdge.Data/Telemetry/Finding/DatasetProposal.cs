using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Proposes datasets for the topics of a survey that the agent does not read yet.</summary>
internal sealed class DatasetProposal
{
    // Samples match a profile's rate if their rate differs from it by less than this share.
    private const double RateTolerance = 0.1;
    private const string NotInProfile = "not in the profile";

    private readonly List<SurveyedTopic> _topics;
    private readonly SurveyContext _context;
    private readonly FilterChoice _filters;
    private readonly DatasetList _list;
    private readonly List<LeftOut> _leftOut = [];

    // The fields that datasets read, by topic. No field is read twice.
    private readonly Dictionary<string, HashSet<string>> _read = new(StringComparer.Ordinal);

    // Topics that have a dataset, or a reason why they have none.
    private readonly HashSet<string> _settled = new(StringComparer.Ordinal);

    // Topics that another agent watches.
    private readonly HashSet<string> _watched = new(StringComparer.Ordinal);

    /// <summary>Computes the proposal from the surveyed topics.</summary>
    public DatasetProposal(List<SurveyedTopic> topics, SurveyContext context)
    {
        _topics = topics;
        _context = context;
        _filters = new(context.Filters, DeviceLimit.Default);
        _list = new(context);
        NoteRead(context.Existing.SelectMany(settings => new DatasetTrial(settings, topics).Topics));
        var fresh = topics.FindAll(topic => !_settled.Contains(topic.Name));
        AddProfiles([.. _settled]);
        AddUnknown(fresh);
        AddStates();
    }

    /// <summary>The new datasets.</summary>
    public IReadOnlyList<FoundDataset> Datasets => _list.All;

    /// <summary>Notes about the new datasets, to be shown to the user.</summary>
    public IEnumerable<string> Notes => _list.Notes.Distinct(StringComparer.Ordinal);

    /// <summary>
    /// The topics, devices and fields that the datasets do not read. Text and id fields of messages that are read are not listed.
    /// </summary>
    public IEnumerable<LeftOut> LeftOut => _leftOut.Distinct();

    private void AddProfiles(HashSet<string> old)
    {
        foreach (var profile in _context.Profiles)
        {
            var draft = new DatasetDraft(profile.Telemetry) { Profile = profile };
            var read = new DatasetTrial(draft.Settings, _topics).Topics;
            if (read.Count > 0 && HasRate(draft, read))
            {
                Add(draft, read, old);
                SkipOtherValues(draft, read);
            }
        }
    }

    private bool HasRate(DatasetDraft draft, List<TopicTrial> read) =>
        draft.Settings.RateHz is not { } rate
        || SendingPace.Of(read, _context.Seconds) is not { Pause: { } pause } pace
        || Math.Abs((pause * rate / pace.Samples) - 1) < RateTolerance;

    private void SkipOtherValues(DatasetDraft draft, List<TopicTrial> read)
    {
        var devices = read.Where(topic => _settled.Contains(topic.Topic.Name)).SelectMany(static topic => topic.Devices).ToHashSet();
        var others = _topics.Where(topic =>
            draft.Profile?.OwnTopics.Any(filter => TopicFilter.Matches(filter, topic.Name)) == true
            && devices.Contains(topic.Name.Split('/')[draft.Settings.DeviceLevel ?? 0])
        );
        LeaveOut(others.Select(static topic => topic.Name), NotInProfile);
    }

    private void AddUnknown(List<SurveyedTopic> fresh)
    {
        var ofProfiles = SensorSources.Of(fresh.Where(topic => _read.ContainsKey(topic.Name) && _settled.Contains(topic.Name)), []);
        _leftOut.AddRange(ofProfiles.SelectMany(UnreadFields));

        List<LeftOut> unread = [];
        var sources = SensorSources.Of(fresh.Where(topic => !_settled.Contains(topic.Name)), unread);
        foreach (var group in SourceGroup.Of(sources.FindAll(static source => source is { IsLive: true, Fields.Count: > 0 })))
        {
            var why = _list.WhyFull ?? AddGroup(group);
            unread.AddRange(group.Sources.Where(source => !IsSettled(source)).Select(source => new LeftOut(source.Name, why)));
        }

        _leftOut.AddRange(
            sources
                .Where(source =>
                    source is not { IsLive: true, Fields.Count: > 0 } and not { Fields: [], States: [_, ..] } && !IsSettled(source)
                )
                .Select(static source => new LeftOut(
                    source.Name,
                    source.Fields.Count == 0 ? "measures nothing" : "only a retained message"
                ))
        );
        _leftOut.AddRange(unread);
    }

    // A retained message is enough, because many of these sensors send only a few times a day.
    private void AddStates()
    {
        var sources = SensorSources.Of(_topics, []).FindAll(static source => source.States.Count > 0);
        foreach (var group in Unread())
        {
            // States join the measurements of their device, so that it is shown once.
            for (var at = 0; at < _list.All.Count; at++)
            {
                Join(group, at);
            }
        }

        foreach (var group in Unread())
        {
            var count = _list.All.Count;
            var draft = group.Alone(_topics);
            var why = _list.WhyFull ?? Add(draft, new DatasetTrial(draft.Settings, _topics).Topics, []);
            _list.All[count..].ForEach(group.AddRules);
            var unread = group.Names.Where(name => !group.Topics.Any(topic => IsRead(topic, name) || _watched.Contains(topic)));
            _leftOut.AddRange(unread.Select(name => new LeftOut(name, why)));
        }

        List<StateGroup> Unread() =>
            [
                .. SourceGroup
                    .Of([.. sources.Select(UnreadStates).Where(static source => source.Fields.Count > 0)])
                    .Select(static group => new StateGroup(group)),
            ];
    }

    private SensorSource UnreadStates(SensorSource source) =>
        source.With(source.States.Where(state => !source.Topics.Exists(topic => IsRead(topic.Name, state.Name))));

    private bool IsRead(string topic, string field) => _read.GetValueOrDefault(topic)?.Contains(field) == true;

    private void Join(StateGroup group, int place)
    {
        var dataset = _list.All[place];
        if (group.Beside(dataset) is not { } draft)
        {
            return;
        }

        var added = group.Names.Except(new DatasetDraft(dataset.Telemetry).Settings.States ?? []).ToList();
        var read = new DatasetTrial(draft.Settings, _topics).Topics.FindAll(topic => topic.Fields.Overlaps(added));
        if (
            read.Exists(static topic => topic.HasNumbers)
            && !read.Exists(topic => added.Exists(name => IsRead(topic.Topic.Name, name)) || IsWatched(topic))
        )
        {
            var devices = read.SelectMany(static topic => topic.Devices).Where(static device => device.Length > 0);
            _list.All[place] = dataset with
            {
                Telemetry = draft.ToJson(),
                Devices = [.. dataset.Devices.Union(devices).Order(StringComparer.Ordinal)],
            };
            if (added.Exists(StateNames.IsEvent) && !dataset.Devices.Except(devices).Any())
            {
                dataset.Monitor.Remove(DatasetList.FirstSilentAfter);
            }

            group.AddRules(dataset);
            NoteRead(read);
        }
    }

    // Returns the reason to report for the group's sources that get no dataset.
    private string AddGroup(SourceGroup group)
    {
        List<LeftOut> fields = [];
        HashSet<string> old = [.. _settled];
        var count = _list.All.Count;
        var why = FieldKinds.Counters;
        foreach (var draft in GroupSettings.Of(group, fields))
        {
            // A dataset that was copied from another gateway may read the fields of the next one too.
            var before = _list.All.Count;
            var taken = _list.All[count..].SelectMany(static dataset => new DatasetDraft(dataset.Telemetry).Settings.Fields);
            if (draft.Settings.Fields.Except(taken).ToList() is [_, ..] names)
            {
                var wished = before > count ? $"{_list.All[count].Name}-values" : null;
                why = _list.WhyFull ?? AddReadable(draft.WithFields(names).With(("name", wished)), old, fields);
                fields.AddRange(_list.All.Count > before ? [] : names.Select(name => new LeftOut(name, why)));
            }
        }

        if (_list.All.Count > count)
        {
            _leftOut.AddRange(fields.Concat(group.Sources.SelectMany(ShownOthers)));
        }

        return why;
    }

    private string AddReadable(DatasetDraft draft, HashSet<string> old, List<LeftOut> leftOut)
    {
        var trial = new DatasetTrial(draft.Settings, _topics);
        var names = draft.Settings.Fields.ToLookup(name => trial.Topics.Exists(topic => topic.Fields.Contains(name)));
        if (!names[true].Any())
        {
            return trial.Fault ?? "no values";
        }

        leftOut.AddRange(names[false].Select(static name => new LeftOut(name, "the agent cannot read it")));
        return Add(draft.WithFields([.. names[true]]), trial.Topics, old);
    }

    // Returns the reason to report for the topics that get no dataset.
    private string Add(DatasetDraft draft, List<TopicTrial> read, HashSet<string> old)
    {
        var blocked = read.FindAll(topic => _read.GetValueOrDefault(topic.Topic.Name)?.Overlaps(topic.Fields) == true || IsWatched(topic));
        var own = read.Except(blocked).Where(topic => !old.Contains(topic.Topic.Name)).ToList();
        foreach (var (part, topics) in own.Count == 0 ? [] : _filters.Parts(draft, own, blocked))
        {
            if (_list.Add(part, topics) is { } refusal)
            {
                LeaveOut(topics.Select(static topic => topic.Topic.Name), refusal);
            }
            else
            {
                NoteRead(topics);
            }
        }

        return own.Count == 0
            ? "the agent cannot read it"
            : "every filter for it would also match topics that are already read, or that you did not name";
    }

    private bool IsWatched(TopicTrial topic)
    {
        var watched = topic
            .Devices.Select(device => (Device: device, Agent: _context.Others.WatcherOf(device, topic.Fields)))
            .Where(static one => one.Agent is not null)
            .ToList();
        if (watched.Count > 0 && _settled.Add(topic.Topic.Name))
        {
            _leftOut.AddRange(
                watched.Select(one => new LeftOut(one.Device.Length == 0 ? topic.Topic.Name : one.Device, $"watched by {one.Agent}"))
            );
        }

        _watched.UnionWith(watched.Select(_ => topic.Topic.Name));
        return watched.Count > 0;
    }

    private static IEnumerable<LeftOut> ShownOthers(SensorSource source) =>
        source.Others.Where(static other => other.Why is not (FieldKinds.Text or FieldKinds.Ids));

    private IEnumerable<LeftOut> UnreadFields(SensorSource source) =>
        source.Form is SeenMessage.Plain or "csv"
            ? []
            : source
                .Fields.Where(trace => !source.Topics.Exists(topic => _read[topic.Name].Contains(trace.Name)))
                .Select(static trace => new LeftOut(
                    trace.Name,
                    FieldKinds.IsCounter(trace.Name, [trace]) ? FieldKinds.Counters : NotInProfile
                ))
                .Concat(ShownOthers(source));

    private bool IsSettled(SensorSource source) => source.Topics.Exists(topic => _settled.Contains(topic.Name));

    private void LeaveOut(IEnumerable<string> topics, string why) =>
        _leftOut.AddRange(topics.Where(_settled.Add).Select(topic => new LeftOut(topic, why)));

    private void NoteRead(IEnumerable<TopicTrial> topics)
    {
        foreach (var topic in topics)
        {
            if (topic.HasNumbers)
            {
                _settled.Add(topic.Topic.Name);
            }

            (_read.GetValueOrDefault(topic.Topic.Name) ?? (_read[topic.Topic.Name] = [])).UnionWith(topic.Fields);
        }
    }
}
