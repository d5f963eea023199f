using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Significance;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>
/// The initial parameters of a site's network. If a helper began with the same ones, the hidden units of both networks correspond. The
/// helper's deltas can then be applied (§4.7, our design).
/// </summary>
internal sealed class Lineage
{
    private const double MaxRise = 0.05;
    private readonly float[] _ancestor;
    private readonly Dictionary<Stage, (int[] Places, float[] Values)> _overwritten = [];

    /// <summary>The lineage of a network that has not learned yet.</summary>
    public Lineage(ISiteModel model)
    {
        _ancestor = model.Parameters.ToArray();
        Id = (uint)PacketWriter.ContentHash(System.Runtime.InteropServices.MemoryMarshal.AsBytes(model.Parameters));
    }

    /// <summary>A short hash of the initial parameters.</summary>
    public uint Id { get; }

    /// <summary>The initial parameters.</summary>
    public ReadOnlySpan<float> Ancestor => _ancestor;

    /// <summary>
    /// Applies deltas to <paramref name="model"/> if its loss on the class falls, and its loss on earlier classes
    /// (<paramref name="isBase"/>) rises by at most 0.05 nats. Saves the overwritten values.
    /// </summary>
    public bool Accept(
        AlignedDelta aligned,
        ISiteModel model,
        Stage stage,
        IReadOnlyList<float[]> positives,
        ExampleStore replay,
        Func<int, bool> isBase
    )
    {
        if (AlignedExtractor.Apply(aligned, model, _ancestor, stage.Label) is not { } changed)
        {
            return false;
        }

        var before = model.Parameters.ToArray();
        var base0 = BaseLoss(model, stage.Label, replay, isBase);
        var class0 = Loss(model, positives, stage.Label);
        model.Load(changed);
        if (BaseLoss(model, stage.Label, replay, isBase) > base0 + MaxRise || Loss(model, positives, stage.Label) >= class0)
        {
            model.Load(before);
            return false;
        }

        int[] places = [.. Enumerable.Range(0, before.Length).Where(i => before[i] != changed[i])];
        _overwritten[stage] = (places, [.. places.Select(i => before[i])]);
        return true;
    }

    /// <summary>Undoes the deltas that came with <paramref name="stage"/>, if any.</summary>
    public void Undo(ISiteModel model, Stage stage)
    {
        if (!_overwritten.Remove(stage, out var overwritten))
        {
            return;
        }

        var parameters = model.Parameters.ToArray();
        foreach (var (place, value) in overwritten.Places.Zip(overwritten.Values))
        {
            parameters[place] = value;
        }

        model.Load(parameters);
    }

    /// <summary>Discards the overwritten values, once the network has changed too much for an undo.</summary>
    public void Settle(Stage stage) => _overwritten.Remove(stage);

    /// <summary>
    /// Returns the indices and old values that the deltas of <paramref name="stage"/> overwrote. Empty if it had no deltas.
    /// </summary>
    internal (int[] Places, float[] Values) Overwritten(Stage stage) => _overwritten.GetValueOrDefault(stage, ([], []));

    /// <summary>Restores the overwritten values from a snapshot.</summary>
    internal void Remember(Stage stage, int[] places, float[] values)
    {
        if (places.Length > 0)
        {
            _overwritten[stage] = (places, values);
        }
    }

    private static double BaseLoss(ISiteModel model, int label, ExampleStore replay, Func<int, bool> isBase)
    {
        var sum = 0.0;
        var count = 0;
        foreach (var other in replay.Classes.Where(other => other != label && isBase(other)))
        {
            sum += Loss(model, replay.Rows(other), other) * replay.Rows(other).Count;
            count += replay.Rows(other).Count;
        }

        return count == 0 ? 0 : sum / count;
    }

    private static double Loss(ISiteModel model, IReadOnlyList<float[]> rows, int label)
    {
        var classes = model.ClassCount;
        var logits = new float[rows.Count * classes];
        model.Forward(BinaryTraining.Stack(rows), logits);
        return rows.Count == 0
            ? 0
            : Enumerable
                .Range(0, rows.Count)
                .Average(row => Logits.LogSumExp(logits.AsSpan(row * classes, classes)) - logits[(row * classes) + label]);
    }
}
