using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Ending;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>
/// A site of a Canoe job. It learns batch by batch, asks for help when its data change, uses that help, and helps other sites.
/// </summary>
/// <remarks>
/// Not thread-safe. It does no network input or output itself. The same seed, rows and packets give the same decisions on the same machine.
/// </remarks>
public sealed class Site : ISite
{
    private readonly SiteSetup _setup;
    private readonly CanoeSettings _settings;
    private readonly ISiteModel _model;
    private readonly Ensemble _ensemble;
    private readonly ExampleStore _replay;
    private readonly Intake _intake;
    private readonly RefreshIntake _refreshes;
    private readonly ModelIntake _models;
    private readonly KnowledgeProvider _provider;
    private readonly DemandBook _demand;
    private readonly SiteWatch _watch;
    private readonly ClassRecall _recall;
    private readonly SiteRequests _requests;
    private readonly SiteTraining _training;
    private readonly BalancedBatches? _balanced;
    private readonly SiteSnapshot _snapshot;
    private readonly UnaidedLearner? _twin;

    /// <summary>Creates a site with an untrained network. If <paramref name="trigger"/> is null, the error trigger detects drift.</summary>
    public Site(SiteSetup setup, ISiteModel model, CanoeSettings settings, TimeProvider clock, IDriftDetector? trigger = null)
    {
        if (model.ClassCount != setup.Classes.Count || model.FeatureCount != setup.RowSize)
        {
            throw new ModelMismatchException(
                $"{setup.Name}: the network takes {model.FeatureCount} features and knows {model.ClassCount} classes, "
                    + $"the site's rows have {setup.RowSize} values and {setup.Classes.Count} classes"
            );
        }

        _setup = setup;
        _settings = settings;
        _model = model;
        _ensemble = new Ensemble(model) { SpecialistRate = settings.SpecialistRate };
        _replay = new ExampleStore(setup.Classes.Count, settings.ReplayPerClass, new PortableRandom(setup.Seed, 0))
        {
            Among = settings.ReplayAmong,
        };
        var lineage = new Lineage(model);
        _twin = UnaidedLearner.Of(model, settings, setup.Seed);

        // While an own network has help it learns slowly, so its twin knows later classes better.
        var lender = model is OwnNetwork && _twin is not null ? _twin.Alone : _ensemble;
        _provider = new KnowledgeProvider(setup, settings, _ensemble, lineage, clock) { PatchSource = lender.Model as OwnNetwork };
        _recall = new ClassRecall(lender, _replay);
        _balanced = settings.IsLive ? null : new BalancedBatches(_provider.Examples, setup.Seed);
        _demand = new DemandBook(settings, setup.Classes.Count) { DistinctRows = settings.IsLive ? null : _provider.Examples.Seen };
        _intake = new Intake(setup, settings, _ensemble, _replay, lineage, label => !_demand.IsOpen(label), clock);
        Ahead = new AheadHelp(setup, _provider.Examples, _intake);
        _refreshes = new RefreshIntake(setup, settings, _ensemble, _replay, _intake.Revoked.Contains, clock);
        _watch = new SiteWatch(setup.Classes.Count, settings, trigger ?? new ErrorTrigger(16), _replay, _demand);
        _models = new ModelIntake(setup, _ensemble, _watch.Recent, _intake.Revoked.Contains, hasTwin: _twin is not null);
        _requests = new SiteRequests(setup, settings, _ensemble, _replay, _watch.Recent, _demand, _intake, _refreshes, lineage);
        _training = new SiteTraining(settings, _ensemble, _replay, _demand, setup.Seed);
        IRemembered[] stored = [_replay, _provider, _intake, _demand, .. _watch.Stored];
        _snapshot = new SiteSnapshot(setup, lineage, model, stored, _training, _recall.Values, _twin);
        _model.LearningRate = settings.LearningRate;
    }

    /// <summary>The site's name.</summary>
    public string Name => _setup.Name;

    /// <summary>False while the site must not ask for help, for example before other sites have joined.</summary>
    public bool IsAsking { get; set; } = true;

    /// <summary>The additive model: the site's own network and its active specialists.</summary>
    public Ensemble Ensemble => _ensemble;

    /// <summary>
    /// The weight of the helped model in the site's predictions, in (0, 1]. The twin has the rest. It is 1 while the data have not changed.
    /// </summary>
    /// <remarks>An own network is always mixed with its twin. That evens out its changes from batch to batch.</remarks>
    public double HelpedShare =>
        _twin is null || (_model is not OwnNetwork && _demand.IsSettled && _ensemble.Stages.Count == 0) ? 1 : _twin.HelpedShare;

    /// <summary>The number of batches learned.</summary>
    public long Batches { get; private set; }

    internal SiteSetup Setup => _setup;

    /// <summary>The network that learns without help; null if the site has none.</summary>
    internal ISiteModel? Twin => _twin?.Network;

    /// <inheritdoc cref="AheadHelp"/>
    internal AheadHelp Ahead { get; }

    /// <summary>The model that answers in place of the ensemble and the twin; null until <see cref="Finish"/> is called.</summary>
    internal FinalModel? Final { get; private set; }

    /// <inheritdoc cref="ModelIntake.Loaded"/>
    internal ulong? BorrowedModel => _models.Loaded;

    /// <summary>False while the network has learned a class below the floor. Its weights would show the few rows.</summary>
    /// <remarks>A file is read several times, so only its distinct rows count.</remarks>
    internal bool MayLendModel =>
        !_replay.Classes.Any(label => _setup.Floor.Withholds((_settings.IsLive ? _replay : _provider.Examples).Seen(label)));

    private Ensemble Unaided => _twin?.Alone ?? _ensemble;

    private bool MayAsk => IsAsking && _settings.Collaborates;

    // A single class teaches a network only to name it. Further steps would make the next class harder to learn.
    private bool NeedsStep => _settings.IsLive || KnownClasses > 1 || _watch.HadErrors;

    /// <summary>
    /// Learns one batch of samples [rows, features] with a label each. It also tests and installs received help, and decides what to ask
    /// for.
    /// </summary>
    public SiteStep Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels)
    {
        Batches++;
        Final = null;
        Ahead.Clear();
        samples = Rows(samples);
        var own = new float[labels.Length * _model.ClassCount];
        var combined = new float[own.Length];
        _ensemble.Combine(samples, own, combined);
        var (alarm, isBroad) = _watch.AddLabelled(samples, labels, combined);
        _recall.Add(samples, labels, (_ensemble, combined));
        var balanced = _balanced?.Of(samples, labels, Batches);
        var batch = balanced ?? new Batch(samples, labels.ToArray());
        if (balanced is not null)
        {
            _ensemble.Combine(batch.Samples, own, combined);
        }

        _twin?.Judge(batch.Samples, batch.Labels.Span, combined);
        List<Verdict> verdicts = [.. _intake.Review(own, combined, batch.Labels.Span)];
        Store(samples, labels);
        _intake.Count(batch.Labels.Span);
        verdicts.AddRange(_intake.Install());
        _models.Install();
        _requests.Follow(verdicts);
        verdicts.AddRange(_refreshes.Install());
        var retired = _intake.Retire();
        List<int> recalled = [];
        var asked = MayAsk ? _requests.Ask(isBroad, recalled) : [];
        if (verdicts.Any(verdict => verdict.Refusal is Refusal.Harmful))
        {
            _twin?.Discredit();
        }

        if (recalled.Count > 0 || verdicts.Any(verdict => verdict.IsAccepted))
        {
            _twin?.Credit();
        }

        if (NeedsStep)
        {
            Step(batch);
        }

        if (!_settings.IsLive)
        {
            _recall.MeasureAbsent(Batches, _provider.Examples, _watch.Recent);
        }

        return new SiteStep(alarm, asked, verdicts) { Retired = retired, Recalled = recalled };
    }

    /// <summary>Repeats stored rows at the end of a recording, if a class needs it. Returns the number of steps.</summary>
    internal int Practise(int batchRows) => Practice.Run(_provider.Examples, _recall, batchRows, _setup, Step);

    /// <summary>Makes the final steps of an own network. Other networks gain nothing from them.</summary>
    internal void MakeFinalSteps(int batchRows)
    {
        if (_model is OwnNetwork && KnownClasses > 1)
        {
            // With specialists, a network learns with fixed statistics, and the faster rate makes it unstable.
            var rate = Unaided.Stages.Count > 0 ? _settings.LearningRate : _settings.AloneRate;
            FinalSteps.Run(Unaided, _provider.Examples, batchRows + _settings.ReplayedRows, rate, _setup.Seed);
            _recall.Measure(_provider.Examples, _provider.Examples.Classes);
        }
    }

    /// <summary>Computes the last layer. It follows from the stored state, so a restarted site computes the same one.</summary>
    internal FinalModel Finish() => Final = FinalModel.Of(Unaided.Model, _provider.Examples);

    /// <summary>Lets the finished site answer with the last layer that its network has learned.</summary>
    internal void KeepLearnedLayer() => Final = Final is null ? null : Final with { Layer = null };

    /// <summary>Returns the requests for the classes that the site has not met, each for at most so many classes.</summary>
    internal IEnumerable<KnowledgeRequest> RequestsAhead(int maxClasses) => _requests.AskAhead(Ahead.Wanted, maxClasses);

    /// <summary>True if the site has had a label of this class.</summary>
    internal bool Knows(int label) => _replay.Seen(label) > 0;

    /// <summary>The number of labelled rows of a class that the site has had.</summary>
    internal long RowsOf(int label) => _replay.Seen(label);

    /// <summary>Classes whose packets wait for rows that can test them.</summary>
    internal IEnumerable<int> Untested => _intake.Waiting;

    /// <summary>The number of classes of which the site has had a label.</summary>
    internal int KnownClasses => _replay.Classes.Count();

    /// <summary>Trains on stored rows only, for the given number of steps.</summary>
    internal void Repeat(int steps) => _training.Repeat(steps);

    /// <summary>The helpers whose specialists this site has rejected.</summary>
    internal IEnumerable<string> Tried => _demand.AllTried;

    /// <summary>Allows a rejected helper to be asked again.</summary>
    internal void Forget(string helper) => _demand.Forget(helper);

    /// <summary>Removes the packets of a class, which hold its name. Call it before the class is renamed.</summary>
    internal void ForgetPackets(int label)
    {
        _intake.Forget(label);
        _provider.Forget(label, keepsRows: true);
    }

    /// <summary>Removes the rows and packets of a class, and clears its output.</summary>
    internal void ForgetClass(int label)
    {
        _intake.Forget(label);
        _provider.Forget(label, keepsRows: false);
        _replay.Clear(label);
        var last = _model.Layers[^1];
        var parameters = _model.Parameters.ToArray();
        parameters.AsSpan(last.Offset + (label * last.Inputs), last.Inputs).Clear();
        parameters[last.BiasOffset + label] = 0;
        _model.Load(parameters);
        _twin?.Begin(parameters);
    }

    /// <summary>Creates this site's request for the given classes.</summary>
    internal KnowledgeRequest Request(IReadOnlyList<ClassDemand> classes, IReadOnlyList<string> excluded) =>
        _requests.For(classes, excluded);

    /// <summary>
    /// Watches unlabelled samples [rows, features]. If the mix of predicted classes has changed, it asks for the classes of which it has
    /// almost no rows. Received help stays unused until labels arrive.
    /// </summary>
    public SiteStep Observe(ReadOnlyMemory<float> samples)
    {
        var alarm = _watch.AddUnlabelled(Predict(samples));
        return new SiteStep(alarm, alarm && MayAsk ? _requests.AskUnseen() : [], []);
    }

    /// <summary>Returns the logits [rows, classes] for samples [rows, features], combined from the helped model and the twin.</summary>
    public float[] Predict(ReadOnlyMemory<float> samples)
    {
        var rows = Rows(samples);
        var logits = Final?.Predict(rows) ?? _ensemble.Combined(rows);
        if (Final is null && HelpedShare < 1)
        {
            _twin?.Join(rows, logits);
        }

        AheadSpecialist.Apply(Ahead.Specialists, rows, logits, _model.ClassCount);
        return logits;
    }

    /// <summary>Queues a packet from <paramref name="helper"/> for the next batch.</summary>
    /// <exception cref="PayloadException">The bytes are not a packet.</exception>
    public void Deliver(ReadOnlySpan<byte> packet, string helper)
    {
        switch (PacketReader.Read(packet))
        {
            case { Model: { } model }:
                _models.Deliver(model, PacketWriter.ContentHash(packet));
                break;
            case { Refresh: { } refresh }:
                _refreshes.Deliver(refresh, helper, PacketWriter.ContentHash(packet));
                break;
            default:
                _intake.Deliver(packet, helper);
                break;
        }
    }

    /// <summary>Records that no site can help with a class now. This site continues to learn it alone.</summary>
    public void Decline(ulong labelId)
    {
        if (Array.IndexOf(_setup.LabelIds, labelId) is var label and >= 0)
        {
            _demand.GiveUp(label);
        }
    }

    /// <summary>Rejects the packet of <paramref name="helper"/> for a class. The next helper is asked at once.</summary>
    public void Pass(ulong labelId, string helper)
    {
        if (Array.IndexOf(_setup.LabelIds, labelId) is var label and >= 0)
        {
            _demand.Retry(label, helper);
        }
    }

    /// <summary>True if knowledge received from <paramref name="helper"/> was extracted from this model.</summary>
    public bool Descends(ulong modelHash, string helper) =>
        _intake.Descends(modelHash, helper)
        || Ahead.Specialists.Any(one => one.Stage.Origin.ModelHash == modelHash && one.Stage.Origin.Helper == helper);

    /// <summary>Removes the knowledge that was extracted from a model, from whichever site it came, and accepts no more of it.</summary>
    public void Revoke(ulong modelHash)
    {
        _intake.Revoke(modelHash);
        _provider.Revoke(modelHash);
        Ahead.Remove(origin => origin.ModelHash == modelHash);
    }

    /// <inheritdoc cref="Intake.RemoveRevoked"/>
    internal void RemoveRevoked() => _intake.RemoveRevoked();

    /// <summary>The hashes of the revoked models.</summary>
    public IReadOnlyCollection<ulong> Revoked => _intake.Revoked;

    /// <summary>Returns the packet for a request, or null if this site knows too little.</summary>
    public byte[]? Help(KnowledgeRequest request) => request.WantsModel && !MayLendModel ? null : _provider.Answer(request);

    /// <summary>Returns the record that this site sends to the directory.</summary>
    public SiteRecord Record() => _provider.Record(Batches, label => _replay.Seen(label), label => _recall.Values[label]);

    IEnumerable<(int Label, PacketOrigin Origin)> ITarget.Specialists => _ensemble.Stages.Select(stage => (stage.Label, stage.Origin));

    SiteStep ISite.Learn(Batch batch) => Learn(batch.Samples, batch.Labels.Span);

    SiteScore ISite.Score(TestRows rows)
    {
        var step = _model is OwnNetwork ? NetworkFront.RowsAtOnce * _setup.RowSize : int.MaxValue;
        List<float> logits = [];
        for (var rest = rows.Samples; !rest.IsEmpty; rest = rest[Math.Min(step, rest.Length)..])
        {
            logits.AddRange(Predict(rest[..Math.Min(step, rest.Length)]));
        }

        return new(rows.Accuracy([.. logits], _model.ClassCount), null);
    }

    void IRemembered.Write(SnapshotWriter writer) => _snapshot.Write(writer, Batches);

    void IRemembered.Read(SnapshotReader reader)
    {
        Batches = _snapshot.Read(reader);
        foreach (var hash in _intake.Revoked)
        {
            _provider.Revoke(hash);
        }
    }

    private ReadOnlyMemory<float> Rows(ReadOnlyMemory<float> samples) => _setup.Backbone?.Apply(samples) ?? samples;

    private void Step(Batch batch)
    {
        _twin?.Learn(batch.Samples.Span, batch.Labels.Span, _replay);
        _training.Learn(batch.Samples, batch.Labels.Span, MayAsk);
    }

    private void Store(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels)
    {
        var width = _model.FeatureCount;
        for (var row = 0; row < labels.Length; row++)
        {
            _replay.Add(samples.Span.Slice(row * width, width), labels[row]);
            _provider.Add(samples.Span.Slice(row * width, width), labels[row]);
        }
    }
}
