using FlameEdge.Models;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Draws the features that a round tries for each level, and the shifts of their cells.</summary>
internal static class TreePlan
{
    // Among more features than this, an even draw finds the useful ones too seldom.
    private const int ManyFeatures = 64;

    /// <summary>Writes the plan for the next round of <paramref name="model"/>.</summary>
    /// <param name="seed">The job's seed.</param>
    /// <param name="gains">The total gain of each feature so far.</param>
    /// <param name="model">A model whose <c>grown</c> is up to date.</param>
    /// <param name="hasCategories">True if texts add many features, which would crowd out the measured ones in an even draw.</param>
    public static void Draw(TreeShape shape, ulong seed, ReadOnlySpan<float> gains, Span<float> model, bool hasCategories = false)
    {
        var trees = new TreeModel(shape, model);
        var random = new PortableRandom(seed, (ulong)trees.Grown);
        var chances = Chances(gains, followsGains: hasCategories || gains.Length > ManyFeatures);
        var plan = model[trees.PlanRange];
        for (var level = 0; level < shape.Depth; level++)
        {
            DrawLevel([.. chances], random, plan.Slice(2 * level * TreeShape.Planned, 2 * TreeShape.Planned));
        }
    }

    // With many features or with categories, half of a feature's chance follows its share of the gains.
    private static double[] Chances(ReadOnlySpan<float> gains, bool followsGains)
    {
        var chances = new double[gains.Length];
        var total = 0.0;
        for (var feature = 0; feature < gains.Length; feature++)
        {
            chances[feature] = followsGains && gains[feature] > 0 ? gains[feature] : 0;
            total += chances[feature];
        }

        for (var feature = 0; feature < gains.Length; feature++)
        {
            chances[feature] += total > 0 ? total / gains.Length : 1;
        }

        return chances;
    }

    private static void DrawLevel(double[] chances, PortableRandom random, Span<float> pairs)
    {
        var different = Math.Min(chances.Length, TreeShape.Planned);
        for (var place = 0; place < different; place++)
        {
            pairs[2 * place] = Take(chances, random);
            pairs[(2 * place) + 1] = random.Below(TreeBins.CellWidth);
        }

        // With few features, the remaining places repeat them with evenly spread shifts. The round then tries more limits of each feature.
        var spread = TreeBins.CellWidth / (((TreeShape.Planned - 1) / different) + 1);
        for (var place = different; place < TreeShape.Planned; place++)
        {
            pairs[2 * place] = pairs[2 * (place - different)];
            pairs[(2 * place) + 1] = ((int)pairs[(2 * (place - different)) + 1] + spread) % TreeBins.CellWidth;
        }
    }

    // Draws a feature and sets its chance to zero, so that it is not drawn again.
    private static int Take(double[] chances, PortableRandom random)
    {
        var total = 0.0;
        foreach (var chance in chances)
        {
            total += chance;
        }

        var rest = random.NextDouble() * total;
        var taken = 0;
        for (var feature = 0; feature < chances.Length && rest >= 0; feature++)
        {
            if (chances[feature] > 0)
            {
                taken = feature;
            }

            rest -= chances[feature];
        }

        chances[taken] = 0;
        return taken;
    }
}
