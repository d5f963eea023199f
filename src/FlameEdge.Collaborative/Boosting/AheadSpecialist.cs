using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>A specialist for a class of which the site has too few rows to fit it. It names its class above a limit (our design).</summary>
/// <param name="Stage">The specialist, as it has arrived.</param>
/// <param name="Limit">A score of at least 0, which about a hundredth of the stored rows of any other class may exceed.</param>
internal sealed record AheadSpecialist(Stage Stage, float Limit)
{
    private const double ShareBelow = 0.99;

    /// <summary>Sets the limit by the stored rows of the other classes. Returns null if a score is not finite.</summary>
    public static AheadSpecialist? Of(Stage stage, ExampleStore stored)
    {
        var limit = 0f;
        foreach (var other in stored.Classes.Where(label => label != stage.Label))
        {
            var batches = stored.Rows(other).Chunk(NetworkFront.RowsAtOnce);
            float[] scores = [.. batches.SelectMany(rows => stage.Score(BinaryTraining.Stack(rows)).ToArray()).Order()];
            if (!TensorPrimitives.IsFiniteAll<float>(scores) || stage.Patched is { HasFailed: true })
            {
                return null;
            }

            var place = ShareBelow * (scores.Length - 1);
            limit = Math.Max(limit, float.Lerp(scores[(int)place], scores[(int)Math.Ceiling(place)], (float)(place % 1)));
        }

        return new(stage, limit);
    }

    /// <summary>Above a limit, sets the class's logit to the row's largest logit, plus the score, minus the limit.</summary>
    /// <param name="specialists">At most one for each class.</param>
    /// <param name="samples">[rows, features].</param>
    /// <param name="logits">The site's answer without these specialists, [rows, classes].</param>
    public static void Apply(IReadOnlyList<AheadSpecialist> specialists, ReadOnlyMemory<float> samples, float[] logits, int classes)
    {
        float[]? largest = null;
        foreach (var (stage, limit) in specialists)
        {
            largest ??= [.. logits.Chunk(classes).Select(static row => row.Max())];
            var scores = stage.Score(samples);
            for (var row = 0; row < largest.Length; row++)
            {
                if (scores[row] > limit)
                {
                    logits[(row * classes) + stage.Label] = largest[row] + (scores[row] - limit);
                }
            }
        }
    }
}
