using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Parameters;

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

    // The offsets of the inputs take only the room that those of the units leave within this size.
    private const int UsualBytes = 200;

    private readonly int[] _others =
    [
        .. ofTarget
            .Select(id => Array.IndexOf(labelIds, id))
            .Where(label => label >= 0 && examples.Rows(label).Count >= Math.Max(LeastRows, examples.Floor.Rows))
            .Take(MeanOffset.MaxClasses),
    ];

    /// <summary>Adds the offsets to the specialists of a packet.</summary>
    /// <param name="classes">The specialists.</param>
    /// <param name="stageOf">Gives a specialist as the target will run it.</param>
    public ClassKnowledge[] AddTo(IReadOnlyList<ClassKnowledge> classes, Func<ClassKnowledge, Stage> stageOf)
    {
        ClassKnowledge[] whole = [.. classes.Select(one => WithOffsets(one, stageOf(one)))];
        var used = 1 + (sizeof(ulong) * _others.Length) + whole.Sum(static one => 1 + one.Offsets.Sum(static offset => offset.Bytes));
        var room = (UsualBytes - used) / whole.Length;
        return
        [
            .. whole.Select(one =>
                one with
                {
                    InputOffsets = [.. one.InputOffsets.TakeWhile((offset, at) => (at + 1) * (1 + offset.Bytes) <= room)],
                }
            ),
        ];
    }

    // The offsets of the inputs begin with the nearest class, because that has most weight in the target's guess.
    private ClassKnowledge WithOffsets(ClassKnowledge knowledge, Stage stage)
    {
        var units = new SpecialistUnits(stage.Network);
        var borrowed = Array.IndexOf(labelIds, knowledge.LabelId);
        if (_others.Length == 0 || examples.Rows(borrowed).Count < LeastRows || units.Width > SpecialistUnits.MaxWidth)
        {
            return knowledge;
        }

        var own = MeanOf(borrowed);
        var gaps = Array.ConvertAll(_others, other => own.Zip(MeanOf(other), static (one, from) => (float)(one - from)).ToArray());
        MeanOffset[] ofUnits = [.. gaps.Select((gap, at) => MeanOffset.Of(labelIds[_others[at]], units.Of(gap))).OfType<MeanOffset>()];
        if (ofUnits.Length < _others.Length)
        {
            return knowledge;
        }

        var nearest = Enumerable
            .Range(0, stage.Network.Layers.Count > 1 ? gaps.Length : 0)
            .OrderBy(at => PortableSums.Norm<double>(ofUnits[at].Values()));
        return knowledge with
        {
            Offsets = ofUnits,
            InputOffsets = [.. nearest.Select(at => MeanOffset.Of(ofUnits[at].LabelId, gaps[at])).OfType<MeanOffset>()],
        };

        // Each of these classes has rows, so its mean is not null.
        double[] MeanOf(int label) =>
            ClassSpread.MeanOf(stage.Inputs(BinaryTraining.Stack(examples.Spaced(label, MeanRows))).Span, stage.Network.FeatureCount)!;
    }
}
