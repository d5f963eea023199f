using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>
/// Manages the specialists that a site receives: arrival, gate, hardening, use, second test, eviction, retirement and return (our design).
/// </summary>
/// <remarks>Installing is idempotent: a packet that came twice changes nothing.</remarks>
internal sealed class Intake(
    SiteSetup setup,
    CanoeSettings settings,
    Ensemble ensemble,
    ExampleStore replay,
    Lineage lineage,
    Func<int, bool> isBase,
    TimeProvider clock
) : IRemembered
{
    private const int MaxPerClass = 3;

    // Each patch adds a forward pass of the whole front.
    internal const int MaxPatches = 2;
    private const double EvictBelow = -3;
    private const int RedundantBatches = 30;
    private const int SettledBatches = 20;
    private readonly PortableRandom _random = new(setup.Seed, 2);
    private readonly ulong[] _labelIds = setup.LabelIds;
    private readonly WaitingPackets _waiting = new(setup, clock);
    private readonly HashSet<(ulong Content, ulong Label)> _known = [];
    private readonly OrderedDictionary<int, Stage> _cold = [];
    private readonly long[] _arrivals = new long[setup.Classes.Count];

    /// <summary>The hashes of revoked models. Knowledge extracted from them is refused.</summary>
    public HashSet<ulong> Revoked { get; } = [];

    /// <summary>Revokes a model. Its retired specialists are removed at once, and its active ones with the next batch.</summary>
    public void Revoke(ulong modelHash)
    {
        Revoked.Add(modelHash);
        foreach (var label in _cold.Where(pair => pair.Value.Origin.ModelHash == modelHash).Select(pair => pair.Key).ToArray())
        {
            _cold.Remove(label);
        }
    }

    /// <summary>Removes the active specialists of revoked models, at a site that has no next batch.</summary>
    internal void RemoveRevoked()
    {
        foreach (var stage in ensemble.Stages.Where(stage => Revoked.Contains(stage.Origin.ModelHash)).ToArray())
        {
            ensemble.Remove(stage);
            lineage.Undo(ensemble.Model, stage);
        }
    }

    /// <summary>Removes all specialists of a class.</summary>
    public void Forget(int label)
    {
        _cold.Remove(label);
        _waiting.All.RemoveAll(arrival => arrival.Knowledge.LabelId == _labelIds[label]);
        ensemble.Of(label).ToList().ForEach(ensemble.Remove);
    }

    /// <summary>The classes whose packets wait, unused, for rows that can test them.</summary>
    public IEnumerable<int> Waiting => _waiting.Labels;

    /// <summary>Queues a packet for the next batch.</summary>
    /// <exception cref="PayloadException">The bytes are not a knowledge packet.</exception>
    public void Deliver(ReadOnlySpan<byte> bytes, string helper)
    {
        _waiting.All.AddRange(ArrivalsOf(bytes, helper).Where(arrival => _known.Add((arrival.Origin.Content, arrival.Knowledge.LabelId))));
    }

    /// <summary>Tests the wanted specialists of a packet, and installs none. A stage is null if it does not fit this site.</summary>
    /// <exception cref="PayloadException">The bytes are not a knowledge packet.</exception>
    internal IEnumerable<(Verdict Verdict, Stage? Stage)> Inspect(ReadOnlySpan<byte> bytes, string helper, IReadOnlySet<ulong> wanted) =>
        ArrivalsOf(bytes, helper)
            .Where(arrival => wanted.Contains(arrival.Knowledge.LabelId))
            .Select(arrival => (_waiting.VerdictOn(arrival, Test(arrival, out var stage)), stage));

    /// <summary>Counts the labels of a batch towards the hand-over: η_c = min(1, n_c / n₀), n_c the rows of c since help came.</summary>
    public void Count(ReadOnlySpan<int> labels)
    {
        foreach (var label in labels)
        {
            if (ensemble.Serves(label))
            {
                _arrivals[label]++;
                ensemble.SetOwnTrust(label, Math.Min(1f, (float)_arrivals[label] / settings.HandOverExamples));
            }
        }
    }

    /// <summary>True if a class has had enough local rows since help came, and needs no more help.</summary>
    public bool IsHandedOver(int label) => _arrivals[label] >= settings.HandOverExamples;

    /// <summary>Installs the received specialists that pass the gate, and returns the verdicts.</summary>
    /// <remarks>The next label of a live site may be days away, so people must see why a packet waits.</remarks>
    public IReadOnlyList<Verdict> Install() => _waiting.Admit(Admit, reportsUntested: settings.IsLive);

    /// <summary>Rates the stages on the last combined batch, and evicts the harmful ones.</summary>
    public IReadOnlyList<Verdict> Review(ReadOnlySpan<float> own, ReadOnlySpan<float> combined, ReadOnlySpan<int> labels)
    {
        List<Verdict> verdicts = [];
        List<(Stage Stage, Refusal Refusal)> leaving = [];
        foreach (var stage in ensemble.Stages)
        {
            if (++stage.Batches == SettledBatches)
            {
                lineage.Settle(stage);
            }

            stage.Gain = (0.9 * stage.Gain) + ensemble.Gain(stage, own, combined, labels, stage.Weigh(labels, replay.Classes.Count()));
            if (settings.IsGated && Fault(stage) is { } fault)
            {
                leaving.Add((stage, fault));
            }
        }

        foreach (var (stage, refusal) in leaving)
        {
            ensemble.Remove(stage);
            lineage.Undo(ensemble.Model, stage);
            verdicts.Add(new Verdict(setup.Name, stage.Origin.Helper, _labelIds[stage.Label], stage.Origin.Content, refusal, stage.Gain));
        }

        return verdicts;
    }

    /// <summary>
    /// True if an active, retired or waiting stage came from <paramref name="helper"/> and was extracted from this model.
    /// </summary>
    public bool Descends(ulong modelHash, string helper) =>
        _waiting.Descends(modelHash, helper, ensemble.Stages.Concat(_cold.Values).Select(stage => stage.Origin));

    /// <summary>Retires and returns the stages that the site's network no longer needs, judged by results and not by age.</summary>
    public IReadOnlyList<Stage> Retire()
    {
        List<Stage> retired = [];
        foreach (var stage in ensemble.Stages.ToArray())
        {
            stage.RedundantBatches = Math.Abs(stage.Gain) < 0.1 && IsHandedOver(stage.Label) ? stage.RedundantBatches + 1 : 0;
            if (stage.RedundantBatches < RedundantBatches || !OwnRecallSuffices(stage))
            {
                stage.Fade = 1;
                continue;
            }

            stage.Fade -= 1f / RedundantBatches;
            if (stage.Fade <= 0)
            {
                ensemble.Remove(stage);
                Keep(stage);
                retired.Add(stage);
            }
        }

        return retired;
    }

    /// <summary>Reactivates the retired specialist of a class that has returned. Returns false if there is none.</summary>
    public bool Recall(int label)
    {
        if (ensemble.Serves(label) || !_cold.Remove(label, out var stage))
        {
            return false;
        }

        stage.Fade = 1;
        stage.Gain = 0;
        stage.RedundantBatches = 0;
        ensemble.Add(stage);
        LimitPatches(stage);
        return true;
    }

    private Refusal? Fault(Stage stage)
    {
        if (stage.Gain < EvictBelow)
        {
            return Refusal.Harmful;
        }

        if (stage.Patched is { HasFailed: true })
        {
            return Refusal.NotFinite;
        }

        if (Revoked.Contains(stage.Origin.ModelHash))
        {
            return Refusal.Revoked;
        }

        return
            stage.IsDueForTest(replay.Seen(stage.Label))
            && !AcceptanceGate.StillSeparates(stage, replay.Rows(stage.Label), Base(stage.Label))
            ? Refusal.DoesNotSeparate
            : null;
    }

    private Refusal? Admit(Arrival arrival)
    {
        var refusal = Test(arrival, out var stage);
        if (refusal is null && stage is not null)
        {
            Install(stage, arrival);
        }
        else if (refusal == Refusal.DoesNotSeparate)
        {
            // The same packet may pass the gate later, with more rows of the class.
            _known.Remove((arrival.Origin.Content, arrival.Knowledge.LabelId));
        }

        return refusal;
    }

    private Refusal? Test(Arrival arrival, out Stage? stage)
    {
        stage = null;
        var label = Array.IndexOf(_labelIds, arrival.Knowledge.LabelId);
        if (arrival.Packet.Cut != setup.Cut)
        {
            return Refusal.OtherBackbone;
        }

        var averaging = setup.Averaging(arrival.Packet.AveragingFactor);
        if (
            label < 0
            || arrival.Knowledge.Value is not null
            || arrival.Packet.InputContract != setup.InputContract
            || averaging.Factor != arrival.Packet.AveragingFactor
            || !TakesInputs(arrival.Packet, averaging)
        )
        {
            return Refusal.OtherInput;
        }

        if (arrival.Origin.Expires < clock.GetUtcNow())
        {
            return Refusal.Expired;
        }

        if (Revoked.Contains(arrival.Origin.ModelHash))
        {
            return Refusal.Revoked;
        }

        stage = StageOf(arrival, label);
        return settings.IsGated ? AcceptanceGate.Judge(stage, ensemble.Model, replay.Rows(label), Base(label)) : null;
    }

    private bool TakesInputs(KnowledgePacket packet, InputAveraging averaging) =>
        ensemble.Model is OwnNetwork own
            ? packet.Patch?.Fits(own.Layout) == true && packet.Inputs == own.Front.Width
            : packet.Patch is null && packet.Inputs == averaging.Outputs;

    // The specialists of the least useful patch retire, so they return if their class is missing again.
    private void LimitPatches(Stage newest)
    {
        var others = ensemble
            .Stages.Where(stage => stage.Patched is not null && stage.Origin.Content != newest.Origin.Content)
            .GroupBy(static stage => stage.Origin.Content);
        foreach (
            var stage in others
                .OrderByDescending(static patch => patch.Sum(stage => stage.Gain))
                .Skip(MaxPatches - 1)
                .SelectMany(static patch => patch)
                .ToList()
        )
        {
            ensemble.Remove(stage);
            Keep(stage);
        }
    }

    private void Install(Stage stage, Arrival arrival)
    {
        var positives = replay.Rows(stage.Label);
        var negatives = Others(stage.Label);
        Hardening.Apply(stage, positives, negatives, settings.HardeningSteps, settings.SpecialistRate, _random);
        if (!ensemble.Serves(stage.Label))
        {
            _arrivals[stage.Label] = 0;
            ensemble.SetOwnTrust(stage.Label, 0);
        }

        ensemble.Add(stage);
        LimitPatches(stage);
        Stage[] stages = [.. ensemble.Of(stage.Label)];
        LineSearch.Fit(stages, Scores(stages, positives), Scores(stages, negatives));
        if (stages.Length > MaxPerClass)
        {
            // The array has several stages, so this is not null.
            ensemble.Remove(stages.MinBy(other => other.Slope * Spread(other, negatives))!);
        }

        if (arrival.Knowledge.Aligned is { } aligned && lineage.Id == arrival.Packet.Lineage)
        {
            lineage.Accept(aligned, ensemble.Model, stage, positives, replay, isBase);
        }
    }

    private static float[][] Scores(Stage[] stages, IReadOnlyList<float[]> rows) =>
        [.. stages.Select(stage => stage.Score(BinaryTraining.Stack(rows)).ToArray())];

    private static double Spread(Stage stage, IReadOnlyList<float[]> rows)
    {
        var scores = stage.Score(BinaryTraining.Stack(rows)).ToArray();
        return scores.Length == 0 ? 0 : Math.Sqrt(scores.Average(score => (double)score * score) - Math.Pow(scores.Average(), 2));
    }

    private bool OwnRecallSuffices(Stage stage)
    {
        var rows = replay.Rows(stage.Label);
        if (rows.Count == 0)
        {
            return false;
        }

        var classes = setup.Classes.Count;
        var own = new float[rows.Count * classes];
        var combined = new float[rows.Count * classes];
        ensemble.Combine(BinaryTraining.Stack(rows), own, combined);
        return Recall(own, classes, stage.Label) >= Recall(combined, classes, stage.Label) - 0.01;
    }

    private static double Recall(float[] logits, int classes, int label) =>
        Enumerable
            .Range(0, logits.Length / classes)
            .Average(row =>
                System.Numerics.Tensors.TensorPrimitives.IndexOfMax<float>(logits.AsSpan(row * classes, classes)) == label ? 1.0 : 0
            );

    // At a site that has just started, all classes are new. All other classes then serve as the base.
    private List<float[]> Base(int label)
    {
        List<float[]> older = [.. replay.Classes.Where(other => other != label && isBase(other)).SelectMany(replay.Rows)];
        return older.Count == 0 ? Others(label) : older;
    }

    private List<float[]> Others(int label) => [.. replay.Classes.Where(other => other != label).SelectMany(replay.Rows)];

    private void Keep(Stage stage)
    {
        _cold[stage.Label] = stage;
        if (_cold.Count > settings.ColdSpecialists)
        {
            _cold.RemoveAt(0);
        }
    }

    private IEnumerable<Arrival> ArrivalsOf(ReadOnlySpan<byte> bytes, string helper)
    {
        var packet = PacketReader.Read(bytes).Knowledge
            ?? throw new PayloadException($"{setup.Name} asked {helper} for specialists, but received a whole model");
        return _waiting.ArrivalsOf(packet, bytes.ToArray(), helper);
    }

    private Stage StageOf(Arrival arrival, int label) =>
        new(
            label,
            arrival.Knowledge.Restore(),
            setup.Averaging(arrival.Packet.AveragingFactor),
            arrival.Origin,
            arrival.Knowledge.RestoreFront()
        )
        {
            Packet = arrival.Bytes,
            Offsets = ByLabel(arrival.Knowledge.Offsets),
            InputOffsets = ByLabel(arrival.Knowledge.InputOffsets),
            Patched = arrival.Packet.Patch is { } patch && ensemble.Model is OwnNetwork own ? new(own.Front, patch) : null,
        };

    private KeyValuePair<int, double[]>[] ByLabel(IEnumerable<MeanOffset> offsets) =>
        [
            .. offsets
                .Select(one => KeyValuePair.Create(Array.IndexOf(_labelIds, one.LabelId), one.Values()))
                .Where(static one => one.Key >= 0),
        ];

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Random(_random);
        _waiting.Write(writer);
        writer.Items(_known, entry =>
        {
            writer.Hash(entry.Content);
            writer.Hash(entry.Label);
        });
        writer.Items(ensemble.Stages, stage => Write(writer, stage));
        writer.Items(_cold.Values, stage => Write(writer, stage));
        writer.Items(_arrivals, writer.Long);
        writer.Floats(ensemble.OwnTrust);
        writer.Items(Revoked, writer.Hash);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        reader.Random(_random);
        _waiting.Read(reader);
        _known.Clear();
        _known.UnionWith(reader.Items(() => (reader.Hash(), reader.Hash())));
        foreach (var stage in reader.Items(() => ReadStage(reader)))
        {
            ensemble.Add(stage);
        }

        foreach (var stage in reader.Items(() => ReadStage(reader)))
        {
            _cold[stage.Label] = stage;
        }

        foreach (var (label, count) in reader.Items(reader.Long).Index())
        {
            SnapshotReader.Require(label < _arrivals.Length, "it has other classes");
            _arrivals[label] = count;
        }

        foreach (var (label, trust) in reader.Floats().Index())
        {
            ensemble.SetOwnTrust(label, trust);
        }

        Revoked.UnionWith(reader.Items(reader.Hash));
    }

    internal void Write(SnapshotWriter writer, Stage stage)
    {
        WaitingPackets.Write(writer, stage.Packet.Span, stage.Origin.Helper, _labelIds[stage.Label]);
        writer.Hash(stage.Origin.Content);
        ((IRemembered)stage).Write(writer);
        var (places, values) = lineage.Overwritten(stage);
        writer.Wholes(places);
        writer.Floats(values);
    }

    internal Stage ReadStage(SnapshotReader reader)
    {
        var arrival = _waiting.ReadArrival(reader);
        var label = Array.IndexOf(_labelIds, arrival.Knowledge.LabelId);
        SnapshotReader.Require(label >= 0, "a specialist is for a class that is unknown here");
        var stage = StageOf(arrival with { Origin = arrival.Origin with { Content = reader.Hash() } }, label);
        ((IRemembered)stage).Read(reader);
        lineage.Remember(stage, reader.Wholes(), reader.Floats());
        return stage;
    }
}
