using System.Globalization;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>Names the class whose probability times its weight is largest. Training knows no weights.</summary>
/// <remarks>If 2 % of the parts fail, a risk of 30 % is high, although the part is more likely to be good.</remarks>
internal static class ClassWeights
{
    /// <summary>The largest weight. Beside one other class, a class is then named above a probability of 0.2.</summary>
    public const float Most = 4;

    // The largest class may have this many times the rows of another before that one is rare.
    private const double UsualRatio = 2;

    // A model has not learned a class from fewer rows.
    private const int LeastRows = 5;

    /// <summary>The weight of each class by the rows that are learned; null if no class is rare.</summary>
    public static IReadOnlyList<float>? Of(DataDescription description, IEnumerable<DataReport> reports)
    {
        if (description is not { Labels: LabelKind.Names or LabelKind.Numbers, Measured: null, PredictsInput: false, Classes.Count: > 0 })
        {
            return null;
        }

        var places = description.Classes.Index().ToLookup(static one => one.Item, StringComparer.OrdinalIgnoreCase);
        var rows = new double[description.Classes.Count];
        foreach (var report in reports.Where(static report => !report.IsScored))
        {
            foreach (var found in report.Classes)
            {
                var place =
                    description.Labels == LabelKind.Numbers && double.TryParse(found.Name, CultureInfo.InvariantCulture, out var number)
                        ? number
                        : places[found.Name].OrderBy(one => one.Item != found.Name).Select(static one => one.Index).FirstOrDefault(-1);
                if (place >= 0 && place < rows.Length)
                {
                    rows[(int)place] += found.Rows;
                }
            }
        }

        var usual = rows.Max() / UsualRatio;
        var weights = Array.ConvertAll(rows, own =>
            own < LeastRows ? 1 : (float)Math.Round(Math.Clamp(Math.Sqrt(usual / own), 1, Most), 1)
        );
        return Array.Exists(weights, static weight => weight > 1) ? weights : null;
    }

    /// <summary>The weight of a class; 1 if it has none.</summary>
    public static float At(IReadOnlyList<float>? weights, int index) => index >= 0 && index < weights?.Count ? weights[index] : 1;

    /// <summary>The class to name; the lowest one on ties.</summary>
    public static int Choose(IReadOnlyList<float>? weights, ReadOnlySpan<float> probabilities)
    {
        var best = 0;
        for (var index = 1; index < probabilities.Length; index++)
        {
            best = probabilities[index] * At(weights, index) > probabilities[best] * At(weights, best) ? index : best;
        }

        return best;
    }

    /// <summary>The class that a predictor names for these outputs of its network.</summary>
    public static int Choose(IReadOnlyList<float>? weights, LossKind loss, ReadOnlySpan<float> logits)
    {
        var best = Scoring.ArgMax(logits);
        if (weights is null)
        {
            return best;
        }

        // The sum of a softmax is the same for all classes.
        double top = logits[best];
        var largest = 0.0;
        for (var index = 0; index < logits.Length; index++)
        {
            var weighted =
                At(weights, index)
                * loss switch
                {
                    LossKind.CrossEntropy => Math.Exp(logits[index] - top),
                    LossKind.BinaryCrossEntropy => 1 / (1 + Math.Exp(-logits[index])),
                    _ => Math.Clamp(logits[index], 0, 1),
                };
            if (weighted > largest)
            {
                best = index;
                largest = weighted;
            }
        }

        return best;
    }
}
