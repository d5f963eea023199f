using FlameEdge.Diagnostics;
using FlameEdge.Models;

namespace FlameEdge.Predicting;

/// <summary>Chooses the class of a row if some classes are named from a probability on, and not below it. Immutable.</summary>
internal sealed class ClassThresholds
{
    private readonly IReadOnlyList<string> _classes;
    private readonly IReadOnlyList<float>? _weights;

    // 0 for a class without a threshold. Models give float32, so a probability that is printed as 0.1 reaches the threshold 0.1.
    private readonly float[] _least;

    private ClassThresholds(IReadOnlyList<string> classes, IReadOnlyList<float>? weights, float[] least)
    {
        _classes = classes;
        _weights = weights;
        _least = least;
    }

    /// <summary>Checks the thresholds against a model's classes.</summary>
    /// <param name="weights">The model's own, which choose among the classes without a threshold.</param>
    /// <param name="refusal">Makes the exception for a problem.</param>
    public static ClassThresholds Of(
        IReadOnlyList<string> classes,
        IReadOnlyList<float>? weights,
        IEnumerable<KeyValuePair<string, double>> thresholds,
        Func<string, Exception> refusal
    )
    {
        var least = new float[classes.Count];
        foreach (var (name, probability) in thresholds)
        {
            var index = IndexOf(classes, name);
            if (index < 0)
            {
                throw refusal($"the model has no class '{Excerpt.Of(name)}'; name one of {ShortList.Quoted(classes, most: 8)}");
            }

            if ((float)probability is not (> 0 and <= 1))
            {
                throw refusal(
                    $"the threshold of '{Excerpt.Of(name)}' is no probability; give a number above 0 and at most 1, such as 0.05"
                );
            }

            least[index] = least[index] == 0 ? (float)probability : throw refusal($"'{Excerpt.Of(name)}' has two thresholds; keep one");
        }

        return new(classes, weights, least);
    }

    /// <summary>
    /// The class that is the largest multiple of its threshold, among those that reach it. Without one, the model's choice among the
    /// classes without a threshold. If all have one, the class that comes closest to it.
    /// </summary>
    public Onnx.Predicting.Prediction Choose(ReadOnlySpan<float> probabilities)
    {
        var closest = -1;
        var free = -1;
        for (var index = 0; index < _least.Length; index++)
        {
            if (float.IsNaN(probabilities[index]))
            {
                return new(-1, "", 0);
            }

            if (_least[index] == 0)
            {
                var weighted = probabilities[index] * ClassWeights.At(_weights, index);
                free = free < 0 || weighted > probabilities[free] * ClassWeights.At(_weights, free) ? index : free;
            }
            else if (closest < 0 || (double)probabilities[index] / _least[index] > (double)probabilities[closest] / _least[closest])
            {
                closest = index;
            }
        }

        var best = free < 0 || (closest >= 0 && probabilities[closest] >= _least[closest]) ? closest : free;
        return new(best, _classes[best], probabilities[best]);
    }

    private static int IndexOf(IReadOnlyList<string> classes, string name)
    {
        for (var index = 0; index < classes.Count; index++)
        {
            if (classes[index] == name)
            {
                return index;
            }
        }

        return -1;
    }
}
