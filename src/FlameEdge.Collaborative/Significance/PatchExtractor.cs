using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Extracts the knowledge of a network of any layers: one patch of its front, and a linear head for each class.</summary>
/// <remarks>A parameter's significance is the sum over the classes of |gradient of the margin × change since the start|.</remarks>
internal sealed class PatchExtractor(OwnNetwork network, NetworkFront front, ExampleStore examples)
{
    private const int RankedRows = 48;

    // A change takes a byte, and the gap to the next one mostly takes two at most.
    private const int BytesOfChange = 3;
    private bool[]? _isInFront;

    /// <summary>Extracts the classes of which the helper has enough rows; null if there is none.</summary>
    public (Patch Patch, ClassKnowledge[] Classes)? Extract(
        IEnumerable<(ulong Id, int Label)> wanted,
        ExtractionSettings settings,
        PortableRandom random
    )
    {
        List<(ulong Id, int Label, HeldOutRows Rows)> classes = [];
        foreach (var (id, label) in wanted)
        {
            if (HeldOutRows.Of(examples, label, settings.Examples, random) is { } rows)
            {
                classes.Add((id, label, rows));
            }
        }

        if (classes.Count == 0)
        {
            return null;
        }

        var first = classes[0].Rows;
        _isInFront ??= front.FindTensors(BinaryTraining.Stack([first.Positives[0], first.Negatives[0]]));
        var significance = settings.Significance is RandomSignificance ? Drawn(random) : Significance(classes);
        var changed = PatchOf(significance, CountFor(settings, classes.Count), _isInFront);
        if (
            Centred(changed, BinaryTraining.Stack([.. first.Positives.Take(RankedRows), .. first.Negatives.Take(RankedRows)]))
            is not { } patch
        )
        {
            return null;
        }

        var patched = new PatchedFront(front, patch);
        var heads = new SpecialistExtractor(settings.Significance, settings);
        ClassKnowledge[] known =
        [
            .. classes.Select(one => heads.Head(one.Id, OutputsOf(patched, one.Rows), random)).OfType<ClassKnowledge>(),
        ];
        return known.Length == 0 ? null : (patch, known);
    }

    // A head learns slowly from outputs that share a large mean, as those after a ReLU do. Returns null if the outputs do not vary.
    private Patch? Centred(Patch patch, float[] samples)
    {
        float[][] rows = [.. front.Apply(patch, samples).ToArray().Chunk(front.Width)];
        float[] means = [.. Enumerable.Range(0, front.Width).Select(output => rows.Average(row => row[output]))];
        var gaps = rows.SelectMany(row => row.Zip(means, static (value, mean) => (double)value - mean));
        var divisor = (float)Math.Sqrt(gaps.Average(static gap => gap * gap));
        if (!float.IsNormal(divisor))
        {
            return null;
        }

        TensorPrimitives.Divide(means, divisor, means);
        var centres = SparseValues.At(means, [.. Enumerable.Range(0, means.Length)]);
        var canBeSent = patch.Changes.Append(centres).All(static values => Half.IsFinite(values.Scale));
        return canBeSent ? patch with { Divisor = divisor, Centres = centres } : null;
    }

    private int CountFor(ExtractionSettings settings, int classes)
    {
        var statistics = network
            .Layout.Entries.Where(static entry => entry.Kind == ParameterKind.Buffer)
            .Sum(static entry => (long)entry.Length);
        var head = 2L * front.Width; // The centres are as large as a head.
        var left = (classes * (settings.BudgetBytes - head)) - head - (sizeof(float) * statistics);
        return (int)Math.Clamp(left / BytesOfChange, 0, settings.Share * network.Layout.Length);
    }

    private float[] Drawn(PortableRandom random) => [.. Enumerable.Range(0, network.Layout.Length).Select(_ => (float)random.NextDouble())];

    private float[] Significance(List<(ulong Id, int Label, HeldOutRows Rows)> classes)
    {
        var sums = new float[network.Layout.Length];
        foreach (var (_, label, rows) in classes)
        {
            var contrast = Gradients(rows.Positives, label);
            TensorPrimitives.Subtract(contrast, Gradients(rows.Negatives, label), contrast);
            var now = network.Parameters;
            var start = front.Start;
            for (var at = 0; at < sums.Length; at++)
            {
                sums[at] += Math.Abs(contrast[at] * (now[at] - start[at]));
            }
        }

        return sums;
    }

    private float[] Gradients(IReadOnlyList<float[]> rows, int label)
    {
        ClassMargin.Pass(network, BinaryTraining.Stack([.. rows.Take(RankedRows)]), label);
        return network.ParameterGradients.ToArray();
    }

    private Patch PatchOf(float[] significance, int count, bool[] isInFront)
    {
        var learned = network.Layout.Entries.Where(static entry => entry.Kind == ParameterKind.Trainable).ToList();
        var kept = learned
            .Where((_, tensor) => isInFront[tensor])
            .SelectMany(static tensor => Enumerable.Range(tensor.Offset, tensor.Length))
            .OrderByDescending(at => significance[at])
            .ThenBy(static at => at)
            .Take(count)
            .ToHashSet();
        var changes = network.Parameters.ToArray();
        TensorPrimitives.Subtract(changes, front.Start, changes);
        return new([.. learned.Select(ChangeOf)], network.Parameters[learned.Sum(static tensor => tensor.Length)..].ToArray());

        SparseValues ChangeOf(ParameterEntry tensor) =>
            SparseValues.At(
                changes.AsSpan(tensor.Offset, tensor.Length),
                [.. Enumerable.Range(0, tensor.Length).Where(at => kept.Contains(tensor.Offset + at))]
            );
    }

    private HeldOutRows OutputsOf(PatchedFront patched, HeldOutRows rows)
    {
        return new(Of(rows.Positives), Of(rows.Negatives), Of(rows.HeldPositives), Of(rows.HeldNegatives), rows.Rest);

        float[][] Of(IReadOnlyList<float[]> samples) => [.. patched.Apply(BinaryTraining.Stack(samples)).Chunk(front.Width)];
    }
}
