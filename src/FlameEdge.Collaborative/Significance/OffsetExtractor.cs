using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Measures where a specialist's class lies, seen from each class that the target knows. Not thread-safe.</summary>
/// <param name="examples">The helper's rows.</param>
/// <param name="labelIds">The helper's classes.</param>
/// <param name="ofTarget">The ids of the target's classes, with the most useful first.</param>
internal sealed class OffsetExtractor(ExampleStore examples, ulong[] labelIds, IEnumerable<ulong> ofTarget)
{
    // The mean of fewer rows would be a poor guide, and would show too much of single rows.
    private const int LeastRows = 12;

    // A mean of so many rows is exact to an eighth of their deviation.
    private const int MeanRows = 64;

    private readonly int[] _others =
    [
        .. ofTarget
            .Select(id => Array.IndexOf(labelIds, id))
            .Where(label => label >= 0 && examples.Rows(label).Count >= LeastRows)
            .Take(MeanOffset.MaxClasses),
    ];

    /// <summary>Adds the offsets to a specialist, unless its class has few rows, its units are many or their offsets too large.</summary>
    /// <param name="stage">The specialist, as the target will run it.</param>
    /// <param name="knowledge">The same specialist in the packet.</param>
    public ClassKnowledge AddTo(Stage stage, ClassKnowledge knowledge)
    {
        var units = new SpecialistUnits(stage.Network);
        var borrowed = Array.IndexOf(labelIds, knowledge.LabelId);
        if (_others.Length == 0 || examples.Rows(borrowed).Count < LeastRows || units.Width > SpecialistUnits.MaxWidth)
        {
            return knowledge;
        }

        var own = MeanOf(borrowed);
        MeanOffset[] offsets = [.. _others.Select(OffsetFrom).OfType<MeanOffset>()];
        return offsets.Length == _others.Length ? knowledge with { Offsets = offsets } : knowledge;

        MeanOffset? OffsetFrom(int other) =>
            MeanOffset.Of(labelIds[other], [.. own.Zip(MeanOf(other), static (one, from) => (float)(one - from))]);

        // Each of these classes has rows, so its mean is not null.
        double[] MeanOf(int label) =>
            ClassSpread.MeanOf(units.Of(stage.Inputs(BinaryTraining.Stack(examples.Spaced(label, MeanRows))).Span), units.Width)!;
    }
}
