using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Telemetry.Finding.Signals;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Proposes datasets for the values of a survey that the agent does not read yet.</summary>
internal sealed class DatasetProposal
{
    // Samples match a profile's rate if their rate differs from it by less than this share.
    private const double RateTolerance = 0.1;

    private readonly SurveyContext _context;
    private readonly ReadTopics _read;
    private readonly DatasetList _list;

    // The topics that the agent reads already.
    private readonly HashSet<string> _old;

    /// <summary>Computes the proposal from the surveyed topics.</summary>
    /// <param name="isOlder">True if an older search has made the existing datasets, so that descriptions must add nothing to them.</param>
    public DatasetProposal(List<SurveyedTopic> topics, SurveyContext context, bool isOlder = false)
    {
        topics = isOlder ? topics : DeclaredFaults.AddTo(topics, context.Descriptions);
        var sources = new SensorSources(topics, context.Descriptions, context.Seconds);
        _context = context;
        _read = new(topics, sources.Unwanted, context);
        _list = _read.List;
        var existing = new ExistingDatasets(sources.All, _read, context, isOlder);
        _old = [.. _read.Measured];
        AddProfiles();
        AddMeasurements(sources.All);
        new StateProposal(_read, sources.All, topics).Add();
        _read.LeftOut.AddRange(sources.All.Where(source => !IsIn(_old, source) && !IsIn(_read.Closed, source)).SelectMany(JunkOf));
        _read.LeftOut.AddRange(sources.LeftOut.Where(topic => !_read.Measured.Contains(topic.What)));
        var unused = new UnusedReports();
        var describer = new DatasetDescriber(topics, sources.All, context.Descriptions, _read.Filters, unused);
        context.Existing.ToList().ForEach(describer.Note);
        Describe(describer);
        Described = existing.Describe(describer);
        var packed = sources.Packed.Where(one => !IsUnpacked(one.Topic, one.Field)).DistinctBy(static one => one.Field);
        var doubts = packed
            .Select(static one => one.Advice)
            .Concat(unused.Notes)
            .Concat(context.Descriptions.Doubts)
            .Concat(sources.Doubts);
        Doubts = [.. doubts.Distinct(StringComparer.Ordinal)];
    }

    /// <summary>The new datasets.</summary>
    public IReadOnlyList<FoundDataset> Datasets => _list.All;

    /// <summary>Notes about the new datasets, to be shown to the user.</summary>
    public IEnumerable<string> Notes => _list.Notes.Distinct(StringComparer.Ordinal);

    /// <summary>The notes about values that are not read, or perhaps misread.</summary>
    public IReadOnlyList<string> Doubts { get; }

    /// <summary>What the senders declare about each dataset that the agent has already.</summary>
    public IReadOnlyList<(string Dataset, DescribedKeys Keys)> Described { get; }

    /// <summary>
    /// The topics, devices and fields that the datasets do not read. Texts in messages that are read are not listed.
    /// </summary>
    public IEnumerable<LeftOut> LeftOut => _read.LeftOut.Distinct();

    private static bool IsIn(HashSet<string> topics, SensorSource source) => source.Topics.Exists(topic => topics.Contains(topic.Name));

    private bool IsUnpacked(string topic, string field) =>
        _context.Existing.Any(settings =>
            TopicFilter.Matches(settings.Filter, topic)
            && settings.Fields.Exists(name => SampleBytes.Of(settings, name) is not null && FieldDecoder.PathOf(settings, name) == field)
        );

    private void Describe(DatasetDescriber describer)
    {
        foreach (var dataset in _list.All)
        {
            var settings = new DatasetDraft(dataset.Telemetry).Settings;
            dataset.Described = describer.Of(settings, _read.Try(settings).Topics, dataset.Monitor["alarm"]?["when"] as JsonObject);
            dataset.Described.AddTo(dataset.Telemetry, dataset.Monitor, earlier: null);
        }
    }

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
            { Fields: [] }
                when source.Others.Find(static other => other.Why is FieldKinds.Hex or FieldKinds.Unread or PackedSamples.Unread)
                    is { } unread => [unread with { What = source.Name }],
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
                var wished = before > count ? $"{_list.All[count].Name}-{(draft.Signal is null ? "values" : RawFeatures.Spectrum)}" : null;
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
