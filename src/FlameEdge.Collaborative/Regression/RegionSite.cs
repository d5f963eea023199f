using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Regression;

/// <summary>
/// A site that predicts a number. It uses the same messages as a site for classes, with regions of the value in place of classes (our
/// design).
/// </summary>
/// <remarks>
/// It detects drift with Page–Hinkley on the absolute error, in units of its usual error. Not thread-safe. It does no network input or
/// output itself.
/// </remarks>
internal sealed class RegionSite : ISite
{
    private readonly SiteSetup _setup;
    private readonly CanoeSettings _settings;
    private readonly ValueRegions _regions;
    private readonly ExampleStore _replay;
    private readonly RegionIntake _intake;
    private readonly RegionKnowledgeProvider _provider;
    private readonly DemandBook _demand;
    private readonly RecentBatches _recent;
    private readonly RegionWatch _watch;
    private readonly PortableRandom _random;
    private readonly ulong[] _regionIds;

    /// <summary>
    /// Creates a site with a network [features, units…, 1]. The classes of <paramref name="setup"/> must be the names of the regions.
    /// </summary>
    /// <exception cref="ModelMismatchException">
    /// The network gives more than one value, or takes other rows, or the classes are not the regions.
    /// </exception>
    public RegionSite(SiteSetup setup, ValueRegions regions, ISiteModel model, CanoeSettings settings, TimeProvider clock)
    {
        if (model.ClassCount != 1 || model.FeatureCount != setup.RowSize || !setup.Classes.SequenceEqual(regions.Names))
        {
            throw new ModelMismatchException(
                $"{setup.Name}: a network from {setup.RowSize} features to one value is needed, "
                    + $"not {model.FeatureCount} to {model.ClassCount}, and classes named as the regions"
            );
        }

        _setup = setup;
        _regions = regions;
        _settings = settings;
        Ensemble = new RegionEnsemble(model) { SpecialistRate = settings.SpecialistRate };
        _replay = new ExampleStore(regions.Count, settings.ReplayPerClass, new PortableRandom(setup.Seed, 0));
        _random = new PortableRandom(setup.Seed, 1);
        _intake = new RegionIntake(setup, settings, Ensemble, _replay, _random, clock);
        _provider = new RegionKnowledgeProvider(setup, settings, model, _random, clock);
        _demand = new DemandBook(settings, regions.Count);
        _recent = new RecentBatches(regions.Count);
        _watch = new RegionWatch(regions.Count);
        _regionIds = [.. regions.Names.Select(SiteSetup.LabelId)];
    }

    /// <summary>The additive model: the site's own network and its active specialists.</summary>
    public RegionEnsemble Ensemble { get; }

    /// <summary>The site's name.</summary>
    public string Name => _setup.Name;

    /// <summary>False while the site must not ask for help.</summary>
    public bool IsAsking { get; set; } = true;

    /// <summary>The number of batches learned.</summary>
    public long Batches { get; private set; }

    /// <summary>The hashes of the revoked models.</summary>
    public IReadOnlyCollection<ulong> Revoked => _intake.Revoked;

    /// <summary>
    /// Learns one batch of samples [rows, features] with a value each. It also tests and installs received help, and decides what to ask
    /// for.
    /// </summary>
    public SiteStep Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values)
    {
        Batches++;
        samples = _setup.Backbone?.Apply(samples) ?? samples;
        var labels = _regions.Of(values);
        var predicted = Ensemble.Predict(samples);
        var verdicts = _intake.Review(samples, values, predicted, _watch.UsualError);
        var alarm = Watch(samples, values, labels, predicted);
        Store(samples, values, labels);
        verdicts.AddRange(_intake.Install());
        Follow(verdicts);
        var requests = IsAsking && _settings.Collaborates ? Ask() : [];
        LearnStep(samples, values, labels);
        return new SiteStep(alarm, requests, verdicts);
    }

    /// <summary>Returns the predicted values for samples [rows, features].</summary>
    public float[] Predict(ReadOnlyMemory<float> samples) => Ensemble.Predict(_setup.Backbone?.Apply(samples) ?? samples);

    /// <summary>
    /// Queues a packet from <paramref name="helper"/> for the next batch. If more than 64 regions wait, the oldest are dropped.
    /// </summary>
    /// <exception cref="PayloadException">The bytes are not a packet of regions.</exception>
    public void Deliver(ReadOnlySpan<byte> packet, string helper) => _intake.Deliver(packet, helper);

    /// <summary>Records that no site can help with a region now. This site continues to learn it alone.</summary>
    public void Decline(ulong labelId)
    {
        if (Array.IndexOf(_regionIds, labelId) is var region and >= 0)
        {
            _demand.GiveUp(region);
        }
    }

    /// <summary>Rejects the packet of <paramref name="helper"/> for a region. The next helper is asked at once.</summary>
    public void Pass(ulong labelId, string helper)
    {
        if (Array.IndexOf(_regionIds, labelId) is var region and >= 0)
        {
            _demand.Retry(region, helper);
        }
    }

    /// <summary>True if knowledge received from <paramref name="helper"/> was extracted from this model.</summary>
    public bool Descends(ulong modelHash, string helper) => _intake.Descends(modelHash, helper);

    /// <summary>Removes the knowledge that was extracted from a model, and accepts no more of it.</summary>
    public void Revoke(ulong modelHash) => _intake.Revoke(modelHash);

    /// <summary>Returns the packet for a request, or null if no requested region is known well enough.</summary>
    public byte[]? Help(KnowledgeRequest request) => _provider.Answer(request);

    /// <summary>
    /// Returns this site's record for the directory. For each region it has the row count, and how often predictions were in that region.
    /// </summary>
    public SiteRecord Record() => _provider.Record(Batches, region => _replay.Seen(region), _watch.Recall);

    IEnumerable<(int Label, PacketOrigin Origin)> ITarget.Specialists => Ensemble.Stages.Select(stage => (stage.Region, stage.Origin));

    SiteStep ISite.Learn(Batch batch) => Learn(batch.Samples, batch.Values.Span);

    SiteScore ISite.Score(TestRows rows) => new(null, rows.Error(Predict(rows.Samples)));

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Hash(_setup.InputContract);
        writer.Long(_provider.Lineage);
        writer.Long(Batches);
        foreach (var part in Parts)
        {
            part.Write(writer);
        }

        writer.Random(_random);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        SnapshotReader.Require(reader.Hash() == _setup.InputContract, "it was made for other inputs");
        SnapshotReader.Require(reader.Long() == _provider.Lineage, "its network had other initial parameters");
        Batches = reader.Long();
        foreach (var part in Parts)
        {
            part.Read(reader);
        }

        reader.Random(_random);
    }

    private IEnumerable<IRemembered> Parts =>
        new object[] { Ensemble.Model, _replay, _provider, _intake, _demand, _recent, _watch }.OfType<IRemembered>();

    private bool Watch(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values, int[] labels, float[] predicted)
    {
        var found = _regions.Of(predicted);
        var alarm = _watch.Add(values, predicted, labels, found, _replay.Seen);
        _recent.Add(samples, labels, found);
        _demand.Begin(labels, _replay.Seen, alarm);
        return alarm;
    }

    private void Store(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values, int[] labels)
    {
        var width = _setup.RowSize;
        for (var row = 0; row < labels.Length; row++)
        {
            float[] stored = [.. samples.Span.Slice(row * width, width), values[row]];
            _replay.Add(stored, labels[row]);
            _provider.Add(stored, labels[row]);
        }
    }

    private void Follow(List<Verdict> verdicts)
    {
        foreach (var verdict in verdicts)
        {
            var region = Array.IndexOf(_regionIds, verdict.LabelId);
            if (region >= 0 && verdict.IsAccepted)
            {
                _demand.Close(region);
            }
            else if (region >= 0)
            {
                _demand.Retry(region, verdict.Helper);
            }
        }

        foreach (var region in _intake.Waiting)
        {
            _demand.Close(region);
        }
    }

    private List<KnowledgeRequest> Ask() =>
        [
            .. _demand
                .Ask(_recent, Ensemble.Serves)
                .Select(region => new KnowledgeRequest
                {
                    Target = _setup.Name,
                    Classes = [new ClassDemand(_regionIds[region], Math.Max(1, _recent.Seen(region)))],
                    Counts = _replay.Classes.ToDictionary(known => _regionIds[known], known => (double)_replay.Seen(known)),
                    InputContract = _setup.InputContract,
                    Lineage = _provider.Lineage,
                    BudgetBytes = _settings.Extraction.BudgetBytes,
                    Excluded = [.. _demand.Tried(region)],
                }),
        ];

    // Rows of a region for which help is expected are left out, so that they do not disturb the network.
    private void LearnStep(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values, int[] labels)
    {
        var isAlone = _settings.Collaborates && IsAsking && _demand.IsHurried && Ensemble.Stages.Count == 0 && !_demand.IsHopeful;
        Ensemble.Model.LearningRate = isAlone ? _settings.AloneRate : _settings.LearningRate;
        var width = _setup.RowSize;
        var frozen = _demand.Frozen;
        List<float[]> rows = [];
        for (var row = 0; row < labels.Length; row++)
        {
            if (!frozen.Contains(labels[row]))
            {
                rows.Add([.. samples.Span.Slice(row * width, width), values[row]]);
            }
        }

        int[] known = [.. _replay.Classes.Where(region => !frozen.Contains(region))];
        for (var i = 0; i < _settings.ReplayedRows && known.Length > 0; i++)
        {
            var drawn = _replay.Rows(known[_random.Below(known.Length)]);
            rows.Add(drawn[_random.Below(drawn.Count)]);
        }

        if (rows.Count > 0)
        {
            Ensemble.Learn(RegionTraining.Features(rows), rows.Select(row => row[^1]).ToArray(), _regions);
        }
    }
}
