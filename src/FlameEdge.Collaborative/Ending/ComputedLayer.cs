using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Ending;

/// <summary>Computes a site's last layer from its stored rows, as linear discriminants. It knows a class from its first row on.</summary>
internal static class ComputedLayer
{
    // The features of all rows take at most 16 MB, unless that leaves a class fewer rows than this.
    private const int MaxValues = 4 << 20;
    private const int LeastRows = 20;

    // Each part's variances grow by a share of their mean. The network has learned the stored rows, so its layer looks too good on them.
    private const double HiddenAlone = 0.01;
    private const double HiddenBesideTable = 1;
    private const double HiddenBesideWideRow = 0.1;
    private const int WidestTable = 128;

    /// <summary>Returns the layer from the features to the logits; null if there is no stored row, or a value is not finite.</summary>
    public static DenseNetwork? Of(FinalFeatures features, ExampleStore stored)
    {
        if (!stored.Classes.Any())
        {
            return null;
        }

        var most = Math.Max(LeastRows, MaxValues / features.Width / stored.Classes.Count());
        float[][] rows =
        [
            .. Enumerable.Range(0, stored.ClassCount).Select(label => features.Of(BinaryTraining.Stack(stored.Spaced(label, most)))),
        ];
        var spread = new ClassSpread(rows, features.Width);
        var ofRow = features.RowWidth == 0 ? 0 : spread.RidgeShareOf(features.RowWidth) * spread.VarianceOf(..features.RowWidth);
        var ofHidden = features.HiddenWidth == 0 ? 0 : HiddenShare(features) * spread.VarianceOf(features.RowWidth..);
        var parameters = LinearDiscriminants.Layer(spread.Means, block =>
            spread.CovarianceOf(block, at => at < features.RowWidth ? ofRow : ofHidden)
        );
        var layer = new DenseNetwork(features.Width, stored.ClassCount);
        layer.Load(parameters);
        return TensorPrimitives.IsFiniteAll<float>(parameters) ? layer : null;
    }

    private static double HiddenShare(FinalFeatures features) =>
        features.RowWidth switch
        {
            0 => HiddenAlone,
            <= WidestTable => HiddenBesideTable,
            _ => HiddenBesideWideRow,
        };
}
