using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Proposes datasets for the values of a survey that the agent does not read yet.</summary>
internal sealed class DatasetProposal
{
    // Samples match a profile's rate if their rate differs from it by less than this share.
    private const double RateTolerance = 0.1;

    private const int MaxDoubts = 8;

    private readonly SurveyContext _context;
    private readonly ReadTopics _read;
    private readonly DatasetList _list;
    private readonly DatasetDescriber _describer;
    private readonly List<(TelemetrySettings Settings, List<TopicTrial> Topics)> _existing;

    // The topics that the agent reads already.
    private readonly HashSet<string> _old;

    /// <summary>Computes the proposal from the surveyed topics.</summary>
    public DatasetProposal(List<SurveyedTopic> topics, SurveyContext context)
    {
        var sources = new SensorSources(topics, context.Descriptions);
        _context = context;
        _read = new(topics, sources.Unwanted, context);
        _list = _read.List;
        var existing = context.Existing.Select(settings => (Settings: settings, _read.Try(settings).Topics)).ToList();
        _read.Note(existing.SelectMany(static dataset => dataset.Topics));
        ReopenFaults(existing, sources.All);
        _old = [.. _read.Measured];
        AddProfiles();
        AddMeasurements(sources.All);
        new StateProposal(_read, sources.All, topics).Add();
        _read.LeftOut.AddRange(sources.All.Where(source => !IsIn(_old, source) && !IsIn(_read.Closed, source)).SelectMany(JunkOf));
        _read.LeftOut.AddRange(sources.LeftOut.Where(topic => !_read.Measured.Contains(topic.What)));
        _describer = new(topics, sources.All, context.Descriptions, _read.Filters);
        _existing = existing;
        existing.ForEach(dataset => _describer.Note(dataset.Settings));
        Describe();
        Doubts = [.. sources.Doubts.Select(static doubt => doubt.Text).Take(MaxDoubts), .. UnreadFaults().Take(MaxDoubts)];
    }

    /// <summary>The new datasets.</summary>
    public IReadOnlyList<FoundDataset> Datasets => _list.All;

    /// <summary>Notes about the new datasets, to be shown to the user.</summary>
    public IEnumerable<string> Notes => _list.Notes.Concat(Doubts).Distinct(StringComparer.Ordinal);

    /// <summary>The notes about values that are not read, or perhaps misread.</summary>
    public IReadOnlyList<string> Doubts { get; }

    /// <summary>What the senders declare about each dataset that the agent has already.</summary>
    public IEnumerable<(string Dataset, DescribedKeys Keys)> Described =>
        _existing.Select(dataset => (dataset.Settings.Name, _describer.Of(dataset.Settings, dataset.Topics)));

    /// <summary>
    /// The topics, devices and fields that the datasets do not read. Texts in messages that are read are not listed.
    /// </summary>
    public IEnumerable<LeftOut> LeftOut => _read.LeftOut.Distinct();

    private static bool IsIn(HashSet<string> topics, SensorSource source) => source.Topics.Exists(topic => topics.Contains(topic.Name));

    private void ReopenFaults(List<(TelemetrySettings Settings, List<TopicTrial> Topics)> existing, List<SensorSource> sources)
    {
        var states = existing
            .SelectMany(static dataset =>
                dataset.Topics.SelectMany(topic => (dataset.Settings.States ?? []).Select(name => (topic.Topic.Name, name)))
            )
            .ToHashSet();
        var declared =
            from source in sources
            from state in source.States
            where state.Description is { Subject.Length: > 0, Faults: [_, ..] }
            from topic in source.Topics
            select (topic.Name, state.Name);
        declared.Where(one => !states.Contains(one)).ToList().ForEach(one => _read.Reopen(one.Item1, one.Item2));
    }

    private void Describe()
    {
        foreach (var dataset in _list.All)
        {
            var settings = new DatasetDraft(dataset.Telemetry).Settings;
            dataset.Described = _describer.Of(settings, _read.Try(settings).Topics);
            dataset.Described.AddTo(dataset.Telemetry, dataset.Monitor, earlier: null);
        }
    }

    private IEnumerable<string> UnreadFaults() =>
        from fault in _context.Descriptions.UnreadFaults
        select $"{fault.Name ?? fault.Path} on {fault.Subject} is declared as a fault, but its template is not understood. "
            + "Give it a rule in 'alarm.when'.";

    private void AddProfiles()
    {
        foreach (var profile in _context.Profiles)
        {
            var draft = new DatasetDraft(profile.Telemetry) { Profile = profile };
            var read = _read.Try(draft).Topics;
            if (read.Count > 0 && HasRate(draft, read))
            {
                _read.Add(draft, read, _old);
            }
        }
    }

    private bool HasRate(DatasetDraft draft, List<TopicTrial> read) =>
        draft.Settings.RateHz is not { } rate
        || SendingPace.Of(read, _context.Seconds) is not { Pause: { } pause } pace
        || Math.Abs((pause * rate / pace.Samples) - 1) < RateTolerance;

    private void AddMeasurements(List<SensorSource> sources)
    {
        var open = sources.Where(source => !IsIn(_read.Closed, source) && (source.IsLive || IsIn(_read.Measured, source))).Select(Rest);
        foreach (var group in SourceGroup.Of([.. open.Where(static source => source.Fields.Count > 0)]))
        {
            var why = _list.WhyFull ?? AddGroup(group);
            var unread = group.Sources.Where(source =>
                !IsIn(_read.Closed, source) && _read.Unread(source, source.Fields).Count == source.Fields.Count
            );
            _read.LeftOut.AddRange(unread.Select(source => new LeftOut(source.Name, why)));
        }
    }

    // A dataset that reads some fields of a sender hides no other measurement.
    private SensorSource Rest(SensorSource source)
    {
        if (!IsIn(_read.Measured, source))
        {
            return source;
        }

        // A profile has its own names for plain values and for the columns of CSV.
        var unread = source.Form switch
        {
            "csv" => [],
            SeenMessage.Plain => [.. source.Fields.Where((_, at) => !_read.Measured.Contains(source.Topics[at].Name))],
            _ => _read.Unread(source, source.Fields).FindAll(field => !SignalNames.IsLayout(field) && !IsTimeField(field.Name)),
        };
        var counters = unread.FindAll(static field => FieldKinds.IsCounter(field.Name, [field]));
        var isOld = IsIn(_old, source);
        _read.LeftOut.AddRange(counters.Where(_ => !isOld).Select(static field => new LeftOut(field.Name, FieldKinds.Counters)));
        return source.With(unread.Except(counters).Where(field => !isOld || FieldKinds.IsLaterMeasurement(field)));
    }

    private bool IsTimeField(string name) =>
        _context.Existing.Any(settings => settings.TimeField == name)
        || _list.All.Exists(dataset => $"{dataset.Telemetry["timeField"]}" == name);

    private IEnumerable<LeftOut> JunkOf(SensorSource source) =>
        source switch
        {
            _ when IsIn(_read.Measured, source) || source is { Fields: [], States: [_, ..] } => source.Others.Where(static other =>
                other.Why != FieldKinds.Text
            ),
            { Fields: [] } when source.Others.Find(static other => other.Why is FieldKinds.Hex or FieldKinds.Unread) is { } unread =>
            [
                unread with
                {
                    What = source.Name,
                },
            ],
            { Fields: [] } => [new(source.Name, "measures nothing")],
            { IsLive: false } => [new(source.Name, "only a retained message")],
            _ => [],
        };

    // Returns the reason to report for the group's sources that get no dataset.
    private string AddGroup(SourceGroup group)
    {
        List<LeftOut> fields = [];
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
                why = _list.WhyFull ?? AddReadable(draft.WithFields(names).With(("name", wished)), fields);
                fields.AddRange(_list.All.Count > before ? [] : names.Select(name => new LeftOut(name, why)));
            }
        }

        if (_list.All.Count > count)
        {
            _read.LeftOut.AddRange(fields);
        }

        return why;
    }

    private string AddReadable(DatasetDraft draft, List<LeftOut> leftOut)
    {
        var trial = _read.Try(draft);
        var names = draft.Settings.Fields.ToLookup(name => trial.Topics.Exists(topic => topic.Fields.Contains(name)));
        if (!names[true].Any())
        {
            return trial.Fault ?? "no values";
        }

        leftOut.AddRange(names[false].Select(static name => new LeftOut(name, "the agent cannot read it")));
        return _read.Add(draft.WithFields([.. names[true]]), trial.Topics, []);
    }
}
