using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Significance;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Makes the specialist of a class: trains a network on relative rows, keeps its significant units, and repairs them.</summary>
/// <param name="hidden">The job's hidden sizes.</param>
/// <param name="extraction">Which units are kept.</param>
internal sealed class RelativeCut(IReadOnlyList<int> hidden, ExtractionSettings extraction)
{
    private const int TrainingSteps = 100;
    private const int RepairSteps = 240;

    // Larger networks give no better specialist from 80 rows, and new windows must wait during the extraction.
    private const int MaxLayers = 2;
    private const int MaxUnits = 128;

    // For the weights and the range. The rest of a packet for one class takes about 100 bytes.
    private const int MaxBytes = 900;

    // Training diverges on rows with many huge values. If a specialist misses its own rows, lower rates are tried.
    private const double LeastGap = 0.5;
    private const double ClearShift = 3;
    private static readonly float[] s_rates = [0.02f, 0.002f, 0.0002f];
    private static readonly int[] s_defaultHidden = [64, 32];
    private static readonly int[] s_fewestUnits = [3, 2];
    private static readonly float[] s_weights =
    [
        .. Enumerable.Range(0, VariedRows.Batch).Select(static row => (row < VariedRows.Batch / 2 ? 1f : -1f) / VariedRows.Batch),
    ];

    /// <summary>Extracts the specialist. Returns null if no training gave finite values.</summary>
    /// <param name="labelId">Hash of the class's name.</param>
    /// <param name="rows">The training rows.</param>
    public RelativeSpecialist? Cut(ulong labelId, VariedRows rows, ulong seed)
    {
        RelativeSpecialist? best = null;
        var bestGap = double.NegativeInfinity;
        for (var attempt = 0; attempt < s_rates.Length && bestGap < LeastGap; attempt++)
        {
            if (
                Cut(labelId, rows, s_rates[attempt], new(seed, labelId)) is { } specialist
                && GapOf(specialist, rows) is var gap
                && gap > bestGap
            )
            {
                best = specialist;
                bestGap = gap;
            }
        }

        return best;
    }

    /// <summary>True if a specialist that has learned from one half of the time tells fault and usual apart in the other half.</summary>
    /// <remarks>Neighbouring windows are near copies, so they stay together. A mark may begin too early or end too late.</remarks>
    /// <param name="rows">At least two rows of the class.</param>
    public bool Separates(ulong labelId, VariedRows rows, ulong seed)
    {
        var first = rows with { Fault = [.. rows.Fault.Take(rows.Fault.Count / 2)], Usual = [.. rows.Usual.Take(rows.Usual.Count / 2)] };
        var second = rows with { Fault = [.. rows.Fault.Skip(first.Fault.Count)], Usual = [.. rows.Usual.Skip(first.Usual.Count)] };
        double[] gaps = [GapOn(first, second), GapOn(second, first)];

        // One half alone can pass by chance. It counts only if a value has clearly moved.
        var hasMoved = Math.Max(ModeScale.LargestMedian(first.Fault), ModeScale.LargestMedian(second.Fault)) >= ClearShift;
        return (hasMoved ? gaps.Max() : gaps.Average()) > LeastGap;

        double GapOn(VariedRows learned, VariedRows unseen) =>
            Cut(labelId, learned, seed) is { } specialist ? GapOf(specialist, unseen, specialist.LimitAbove(unseen.Usual)) : 0;
    }

    // Returns the recall minus the rate of false alarms.
    private static double GapOf(RelativeSpecialist specialist, VariedRows rows, float limit = 0) =>
        rows.Fault.Average(row => specialist.Score(row) > limit ? 1 : 0) - rows.Usual.Average(row => specialist.Score(row) > limit ? 1 : 0);

    // Adds the mean activation of the removed units to the biases of the next layer.
    private static void AddLostMeans(DenseNetwork whole, SpecialistCut cut, float[] rows)
    {
        var count = rows.Length / whole.FeatureCount;
        whole.Forward(rows, new float[count * whole.ClassCount]);
        var parameters = cut.Network.Parameters.ToArray();
        foreach (var (below, means) in UnitMeans.Activations(whole, count).Index())
        {
            foreach (var kept in cut.Units[below].Kept)
            {
                means[kept] = 0;
            }

            var above = below + 1 < cut.Units.Count ? cut.Units[below + 1].Kept : [1];
            foreach (var (place, unit) in above.Index())
            {
                var weights = whole.Layers[below + 1].Row(whole.Parameters, unit);
                parameters[cut.Network.Layers[below + 1].BiasOffset + place] += PortableSums.Dot(weights, means);
            }
        }

        cut.Network.Load(parameters);
    }

    private static void Repair(DenseNetwork network, VariedRows rows, float rate, PortableRandom random)
    {
        var batch = new float[VariedRows.Batch * rows.Width];
        for (var step = 0; step < RepairSteps; step++)
        {
            rows.DrawVaried(batch, random);

            // The rate falls to zero in the second half, so that the last batches do not decide.
            // That saves a twentieth of the false alarms.
            network.LearningRate = rate * Math.Min(1, 2f * (RepairSteps - step) / RepairSteps);
            BinaryTraining.Step(network, batch, s_weights);
        }
    }

    private RelativeSpecialist? Cut(ulong labelId, VariedRows marked, float rate, PortableRandom random)
    {
        // Among few rows, a single healthy one would teach the specialist its noise.
        var rows = marked with { Fault = ClearFault.Trimmed(marked.Fault) };
        using var whole = Train(rows, rate, random);
        if (!ClassKnowledge.CanHold(whole))
        {
            return null;
        }

        var sample = new ClassSample(1, BinaryTraining.Stack(rows.Fault), BinaryTraining.Stack(rows.Usual));
        var cut = Extractor(rows.Width).Cut(whole, sample, InputAveraging.None(rows.Width));
        AddLostMeans(whole, cut, [.. sample.Positives, .. sample.Negatives]);
        Repair(cut.Network, rows, rate, random);
        if (!ClassKnowledge.CanHold(cut.Network))
        {
            return null;
        }

        var claims = new KnowledgeClaims(0, 0, marked.Fault.Count, rows.Usual.Count, []);
        var modelHash = PacketWriter.ContentHash(MemoryMarshal.AsBytes(whole.Parameters));
        var knowledge = ClassKnowledge.Of(labelId, cut.Network, cut.Units) with { Claims = claims, Range = FaultRange.Of(rows.Fault) };
        return new(knowledge, new(string.Empty, 0, modelHash, DateTimeOffset.MaxValue));
    }

    // Significance compares a class's output with the others. Output 0 stays zero, so output 1 is the class's log-odds.
    private DenseNetwork Train(VariedRows rows, float rate, PortableRandom random)
    {
        int[] units = hidden.Count == 0 ? s_defaultHidden : [.. hidden.Take(MaxLayers).Select(static size => Math.Min(size, MaxUnits))];
        using var network = DenseNetwork.Drawn(random.NextBits(), [rows.Width, .. units, 1]);
        var batch = new float[VariedRows.Batch * rows.Width];
        network.LearningRate = rate;
        for (var step = 0; step < TrainingSteps; step++)
        {
            rows.DrawPlain(batch, random);
            BinaryTraining.Step(network, batch, s_weights);
        }

        var last = network.Layers[^1];
        var parameters = network.Parameters;
        var whole = new DenseNetwork([rows.Width, .. units, 2]);
        whole.Load([.. parameters[..last.Offset], .. new float[last.Inputs], .. last.Row(parameters, 0), 0, parameters[last.BiasOffset]]);
        return whole;
    }

    private SpecialistExtractor Extractor(int width)
    {
        var most = Math.Max(MaxBytes - (2 * width), SpecialistExtractor.SizeBytes(width, s_fewestUnits));
        return new(extraction.Significance, extraction with { BudgetBytes = Math.Min(extraction.BudgetBytes, most), ScatteredWeights = 0 });
    }
}
