using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>A specialist for a class of which the site has too few rows to fit it. Each of its scores can name the class.</summary>
/// <param name="Stage">The specialist, as it has arrived.</param>
/// <param name="First">The specialist's own score.</param>
/// <param name="Seconds">Its <see cref="SecondScore"/>s; none without the helper's means, and if they do not fit the site's rows.</param>
internal sealed record AheadSpecialist(Stage Stage, LimitedScore First, IReadOnlyList<LimitedScore> Seconds)
{
    // In 60 trials with right labels, the swap ratio was never below 0.1, and three times below 0.3.
    private const double SwappedBelow = 0.1;
    private const double UnusableBelow = 0.3;
    private const double DoubtfulBelow = 1;

    // A guessed mean may lie on a known class. All leads are small there, and new rows cross a low limit by chance.
    private const float LeastSecondLimit = 0.5f;
    private const float LeastLimitInDoubt = 3;

    // The inputs for all stored rows take at most 16 MB, unless that leaves a class too few rows for its limit.
    private const int MaxValues = 4 << 20;
    private const int LeastRows = 100;

    /// <summary>True if a class of the site clearly looks like the helper's class that was borrowed.</summary>
    public bool HasSwappedLabels { get; private init; }

    /// <summary>Sets the limits by the stored rows of the other classes. Returns null if a first score is not finite.</summary>
    public static AheadSpecialist? Of(Stage stage, ExampleStore stored)
    {
        var most = Math.Max(LeastRows, MaxValues / stage.Network.FeatureCount / stored.ClassCount);
        float[][] inputs = [.. Enumerable.Range(0, stored.ClassCount).Select(label => InputsOf(stage, stored.Spaced(label, most)))];
        float[][] others = [.. stored.Classes.Where(label => label != stage.Label).Select(label => inputs[label])];
        if (stage.Patched is { HasFailed: true } || LimitedScore.Of(stage.Network, others, least: 0) is not { } first)
        {
            return null;
        }

        // Only the offsets of the units come from all known classes, so they decide about swapped labels.
        var ofUnits = SecondScore.Of(stage, inputs, isOfInputs: false);
        var least = ofUnits?.SwapRatio < DoubtfulBelow ? LeastLimitInDoubt : LeastSecondLimit;
        SecondScore?[] seconds = ofUnits is { SwapRatio: >= UnusableBelow }
            ? [ofUnits, SecondScore.Of(stage, inputs, isOfInputs: true)]
            : [];
        var limited = seconds.OfType<SecondScore>().Select(second => LimitedScore.Of(second.Leads, others, least));
        return new(stage, first, [.. limited.OfType<LimitedScore>()]) { HasSwappedLabels = ofUnits?.SwapRatio < SwappedBelow };
    }

    /// <summary>The second scores of specialists, and then their first scores. A later group overrules an earlier one.</summary>
    /// <remarks>A second score knows nothing of other borrowed classes, and its values are often larger.</remarks>
    public static IEnumerable<(Stage Stage, LimitedScore Score)[]> GroupsOf(IReadOnlyList<AheadSpecialist> specialists)
    {
        (Stage, LimitedScore)[][] groups =
        [
            [.. specialists.SelectMany(static one => one.Seconds, static (one, second) => (one.Stage, second))],
            [.. specialists.Select(static one => (one.Stage, one.First))],
        ];
        return groups.Where(static group => group.Length > 0);
    }

    /// <summary>Above a limit, sets the class's logit to the row's largest logit, plus the score, minus the limit.</summary>
    /// <param name="specialists">At most one for each class.</param>
    /// <param name="samples">[rows, features].</param>
    /// <param name="logits">The site's answer without these specialists, [rows, classes].</param>
    public static void Apply(IReadOnlyList<AheadSpecialist> specialists, ReadOnlyMemory<float> samples, float[] logits, int classes)
    {
        var inputs = specialists.ToDictionary(static one => one.Stage, one => one.Stage.Inputs(samples));
        foreach (var group in GroupsOf(specialists))
        {
            float[] largest = [.. logits.Chunk(classes).Select(static row => row.Max())];
            foreach (var (stage, score) in group)
            {
                foreach (var (row, lead) in score.Leads(inputs[stage]).Index().Where(static one => one.Item > 0))
                {
                    logits[(row * classes) + stage.Label] = largest[row] + lead;
                }
            }
        }
    }

    private static float[] InputsOf(Stage stage, float[][] rows) =>
        [.. rows.Chunk(NetworkFront.RowsAtOnce).SelectMany(some => stage.Inputs(BinaryTraining.Stack(some)).ToArray())];
}
