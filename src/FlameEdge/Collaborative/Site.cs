using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>A site of a Canoe job: learns batch by batch, asks when its data changes, uses what comes, and helps others. Target and helper at once.</summary>
/// <remarks>Not thread-safe; sends and waits for nothing itself. The same seed, rows and packets give the same decisions on the same machine.</remarks>
public sealed class Site : ISite
{
    private readonly SiteSetup setup;
    private readonly CanoeSettings settings;
    private readonly ISiteModel model;
    private readonly Ensemble ensemble;
    private readonly ExampleStore replay;
    private readonly Intake intake;
    private readonly RefreshIntake refreshes;
    private readonly ModelIntake models;
    private readonly KnowledgeProvider provider;
    private readonly DemandBook demand;
    private readonly SiteWatch watch;
    private readonly SiteRequests requests;
    private readonly SiteTraining training;
    private readonly SiteSnapshot snapshot;
    private readonly UnaidedLearner? twin;

    /// <summary>A site with its own network, which has not learned yet. <paramref name="trigger"/>: the error trigger where null.</summary>
    public Site(SiteSetup setup, ISiteModel model, CanoeSettings settings, TimeProvider clock, IDriftDetector? trigger = null)
    {
        if (model.ClassCount != setup.Classes.Count || model.FeatureCount != setup.RowSize)
        {
            throw new ModelMismatchException($"{setup.Name}: the network takes {model.FeatureCount} features and knows {model.ClassCount} classes, the site's rows have {setup.RowSize} values and {setup.Classes.Count}");
        }

        this.setup = setup;
this.settings = settings;
this.model = model;
        ensemble = new Ensemble(model) { SpecialistRate = settings.SpecialistRate };
        replay = new ExampleStore(setup.Classes.Count, settings.ReplayPerClass, new PortableRandom(setup.Seed, 0)) { Among = settings.ReplayAmong };
        var lineage = new Lineage(model);
        twin = UnaidedLearner.Of(model, settings, setup.Seed);
        demand = new DemandBook(settings, setup.Classes.Count);
        intake = new Intake(setup, settings, ensemble, replay, lineage, label => !demand.IsOpen(label), clock);
        refreshes = new RefreshIntake(setup, settings, ensemble, replay, intake.Revoked.Contains, clock);
        provider = new KnowledgeProvider(setup, settings, ensemble, lineage, clock);
        watch = new SiteWatch(setup.Classes.Count, settings, trigger ?? new ErrorTrigger(16), replay, demand);
        models = new ModelIntake(setup, ensemble, watch.Recent, intake.Revoked.Contains, hasTwin: twin is not null);
        requests = new SiteRequests(setup, settings, ensemble, replay, watch.Recent, demand, intake, refreshes, lineage);
        training = new SiteTraining(settings, ensemble, replay, demand, setup.Seed);
        IRemembered[] stored = [replay, provider, intake, demand, .. watch.Stored];
        snapshot = new SiteSnapshot(setup, lineage, model, stored, training, watch.Recall, twin);
        this.model.LearningRate = settings.LearningRate;
    }

    /// <summary>The site's name.</summary>
    public string Name => this.setup.Name;

    /// <summary>False while it asks nobody, as before a fleet is there.</summary>
    public bool IsAsking { get; set; } = true;

    /// <summary>The additive model.</summary>
    public Ensemble Ensemble => ensemble;

    /// <summary>The share of the helped model in what the site says, in (0, 1]; the rest is said by the learner that it would be without help. 1 while nothing has changed.</summary>
    public double HelpedShare => twin is null || (demand.IsSettled && ensemble.Stages.Count == 0) ? 1 : twin.HelpedShare;

    /// <summary>Batches learned.</summary>
    public long Batches { get; private set; }

    private bool MayAsk => IsAsking && settings.Collaborates;

    /// <summary>Predicts, judges, installs, asks and learns: one batch, samples [rows, features] with a label each.</summary>
    public SiteStep Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels)
    {
        Batches++;
        samples = Rows(samples);
        var classes = this.model.ClassCount;
        var own = new float[labels.Length * classes];
var combined = new float[labels.Length * classes];
        ensemble.Combine(samples, own, combined);
        twin?.Judge(samples, labels, combined);
        var (alarm, isBroad) = watch.AddLabelled(samples, labels, combined);
        List<Verdict> verdicts = [.. intake.Review(own, combined, labels)];
        Store(samples, labels);
        verdicts.AddRange(intake.Install());
        models.Install();
        requests.Follow(verdicts);
        verdicts.AddRange(refreshes.Install());
        var retired = intake.Retire();
        List<int> recalled = [];
        var asked = MayAsk ? requests.Ask(isBroad, recalled) : [];
        if (verdicts.Any(verdict => verdict.Refusal is Refusal.Harmful))
        {
            twin?.Discredit();
        }

        if (recalled.Count > 0 || verdicts.Any(verdict => verdict.IsAccepted))
        {
            twin?.Credit();
        }

        twin?.Learn(samples.Span, labels, replay);
        training.Learn(samples, labels, MayAsk);
        return new SiteStep(alarm, asked, verdicts) { Retired = retired, Recalled = recalled };
    }

    /// <summary>True for a class of which it has had a label.</summary>
    internal bool Knows(int label) => replay.Seen(label) > 0;

    /// <summary>How many labelled rows of a class it has had.</summary>
    internal long RowsOf(int label) => replay.Seen(label);

    /// <summary>Classes whose packets wait for rows that can test them.</summary>
    internal IEnumerable<int> Untested => intake.Waiting;

    /// <summary>The number of classes of which it has had a label.</summary>
    internal int KnownClasses => replay.Classes.Count();

    /// <summary>Learns stored rows alone, for so many steps.</summary>
    internal void Repeat(int steps) => training.Repeat(steps);

    /// <summary>Helpers whose specialists were of no use here.</summary>
    internal IEnumerable<string> Tried => demand.AllTried;

    /// <summary>Gives a helper another chance.</summary>
    internal void Forget(string helper) => demand.Forget(helper);

    /// <summary>A request of this site for classes.</summary>
    internal KnowledgeRequest Request(IReadOnlyList<ClassDemand> classes, IReadOnlyList<string> excluded) =>
        requests.For(classes, excluded);

    /// <summary>Watches a batch without labels, samples [rows, features]. Where predictions are spread as they never were, it asks for the classes of which it has next to no row; what comes waits in the shadow until labels arrive.</summary>
    public SiteStep Observe(ReadOnlyMemory<float> samples)
    {
        var alarm = watch.AddUnlabelled(Predict(samples));
        return new SiteStep(alarm, alarm && MayAsk ? requests.AskUnseen() : [], []);
    }

    /// <summary>Logits [rows, classes] of samples [rows, features]: of the helped model, and of the learner without help beside it.</summary>
    public float[] Predict(ReadOnlyMemory<float> samples)
    {
        var rows = Rows(samples);
        var logits = ensemble.Combined(rows);
        if (HelpedShare < 1)
        {
            twin?.Join(rows, logits);
        }

        return logits;
    }

    /// <summary>Takes a packet from <paramref name="helper"/>; it is looked at in the next batch.</summary>
    /// <exception cref="PayloadException">The bytes are no packet.</exception>
    public void Deliver(ReadOnlySpan<byte> packet, string helper)
    {
        switch (PacketReader.Read(packet))
        {
            case { Model: { } model }:
                models.Deliver(model);
                break;
            case { Refresh: { } refresh }:
                refreshes.Deliver(refresh, helper, PacketWriter.ContentHash(packet));
                break;
            default:
                intake.Deliver(packet, helper);
                break;
        }
    }

    /// <summary>Nobody can help with a class now: the site goes on alone.</summary>
    public void Decline(ulong labelId)
    {
        if (Array.IndexOf(setup.LabelIds, labelId) is var label and >= 0)
        {
            demand.GiveUp(label);
        }
    }

    /// <summary>What <paramref name="helper"/> sent for a class is of no use: the next helper is asked at once.</summary>
    public void Pass(ulong labelId, string helper)
    {
        if (Array.IndexOf(setup.LabelIds, labelId) is var label and >= 0)
        {
            demand.Retry(label, helper);
        }
    }

    /// <summary>True where something that came from <paramref name="helper"/> goes back to a model.</summary>
    public bool Descends(ulong modelHash, string helper) => intake.Descends(modelHash, helper);

    /// <summary>Removes what was cut from a model, whoever passed it on, and takes no more of it.</summary>
    public void Revoke(ulong modelHash)
    {
        intake.Revoke(modelHash);
        provider.Revoke(modelHash);
    }

    /// <summary>Models that are no longer believed.</summary>
    public IReadOnlyCollection<ulong> Revoked => intake.Revoked;

    /// <summary>What this site can send for a request; null where it knows too little.</summary>
    public byte[]? Help(KnowledgeRequest request) => provider.Answer(request);

    /// <summary>What this site tells the directory.</summary>
    public SiteRecord Record() => provider.Record(Batches, label => replay.Seen(label), label => watch.Recall[label]);

    IEnumerable<(int Label, PacketOrigin Origin)> ITarget.Specialists => ensemble.Stages.Select(stage => (stage.Label, stage.Origin));

    SiteStep ISite.Learn(Batch batch) => Learn(batch.Samples, batch.Labels.Span);

    SiteScore ISite.Score(TestRows rows) => new(rows.Accuracy(Predict(rows.Samples), this.model.ClassCount), null);

    void IRemembered.Write(SnapshotWriter writer) => snapshot.Write(writer, Batches);

    void IRemembered.Read(SnapshotReader reader)
    {
        Batches = snapshot.Read(reader);
        foreach (var hash in intake.Revoked)
        {
            provider.Revoke(hash);
        }
    }

    private ReadOnlyMemory<float> Rows(ReadOnlyMemory<float> samples) => this.setup.Backbone?.Apply(samples) ?? samples;

    private void Store(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels)
    {
        var width = this.model.FeatureCount;
        for (var row = 0; row < labels.Length; row++)
        {
            replay.Add(samples.Span.Slice(row * width, width), labels[row]);
            provider.Add(samples.Span.Slice(row * width, width), labels[row]);
        }

        intake.Count(labels);
    }
}
