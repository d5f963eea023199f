using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>Tests a received specialist before a site uses it (§5.3, our design).</summary>
internal static class AcceptanceGate
{
    private const double LeastAuc = 0.70;
    private const double LeastAucLater = 0.60;
    private const int FewPositives = 4;
    private const double MaxBasePositives = 0.5;
    private const float MaxNormRatio = 10;

    /// <summary>
    /// Tests <paramref name="stage"/>, as received, on the target's rows. Returns null if it may be used, otherwise the reason for the
    /// refusal.
    /// </summary>
    /// <param name="stage">The specialist.</param>
    /// <param name="own">The target's network, for the size of its weights.</param>
    /// <param name="positives">Rows of the class.</param>
    /// <param name="negatives">
    /// Rows of the classes that the target knew before. New classes are left out, so that two similar ones do not block each other's help.
    /// </param>
    public static Refusal? Judge(Stage stage, ISiteModel own, IReadOnlyList<float[]> positives, IReadOnlyList<float[]> negatives)
    {
        if (
            !TensorPrimitives.IsFiniteAll(stage.Network.Parameters)
            || (stage.Front is { } front && !TensorPrimitives.IsFiniteAll(front.Parameters))
        )
        {
            return Refusal.NotFinite;
        }

        if (LargestNorm(stage.Network) > MaxNormRatio * stage.Averaging.Factor * MedianNorm(own))
        {
            return Refusal.TooLarge;
        }

        if (positives.Count == 0 || negatives.Count == 0)
        {
            return Refusal.Untested;
        }

        var scores = stage.Score(BinaryTraining.Stack(negatives)).ToArray();
        if (stage.Patched is { HasFailed: true })
        {
            return Refusal.NotFinite;
        }

        if (BinaryTraining.PositiveRate(scores) > MaxBasePositives)
        {
            return Refusal.FiresOnOthers;
        }

        var auc = Auc(stage, positives, scores);
        return auc >= LeastAuc ? null
            : positives.Count < FewPositives && auc > 1 - LeastAuc ? Refusal.Untested
            : Refusal.DoesNotSeparate;
    }

    /// <summary>
    /// True if a stage, as received, separates its class on the rows known now. The first test may have had only one or two positive rows,
    /// on which a random packet often passes.
    /// </summary>
    public static bool StillSeparates(Stage stage, IReadOnlyList<float[]> positives, IReadOnlyList<float[]> negatives)
    {
        var arrived = stage.AsArrived();
        return positives.Count == 0
            || negatives.Count == 0
            || Auc(arrived, positives, arrived.Score(BinaryTraining.Stack(negatives)).ToArray()) >= LeastAucLater;
    }

    private static double Auc(Stage stage, IReadOnlyList<float[]> positives, float[] negativeScores) =>
        BinaryTraining.Auc(stage.Score(BinaryTraining.Stack(positives)), negativeScores);

    private static float LargestNorm(DenseNetwork network) => network.Layers.SelectMany(layer => Norms(network, layer)).Max();

    // A model that exposes only its logits has no weights to compare with.
    private static float MedianNorm(ISiteModel model)
    {
        float[] norms = [.. model.Layers.SelectMany(layer => Norms(model, layer)).Order()];
        return norms.Length == 0 ? float.PositiveInfinity : norms[norms.Length / 2];
    }

    private static IEnumerable<float> Norms(ISiteModel model, UnitLayer layer) =>
        Enumerable.Range(0, layer.Outputs).Select(unit => PortableSums.Norm(layer.Row(model.Parameters, unit)));
}

/// <summary>The reason why a site does not use a received specialist.</summary>
public enum Refusal
{
    /// <summary>The site has too few rows of the class to test the specialist, so the specialist waits.</summary>
    Untested,

    /// <summary>The packet expired before it could be installed.</summary>
    Expired,

    /// <summary>The specialist was made for other features.</summary>
    OtherInput,

    /// <summary>The specialist needs another frozen backbone.</summary>
    OtherBackbone,

    /// <summary>The packet refreshes a specialist that the site does not have in that version.</summary>
    BrokenChain,

    /// <summary>The specialist contains values that are not finite.</summary>
    NotFinite,

    /// <summary>The specialist's weights are more than ten times as large as the site's own.</summary>
    TooLarge,

    /// <summary>The specialist predicts its class for more than half of the rows of other classes.</summary>
    FiresOnOthers,

    /// <summary>The specialist does not separate its class from the others: the area under the ROC curve is below 0.70.</summary>
    DoesNotSeparate,

    /// <summary>The specialist was in use and made predictions worse.</summary>
    Harmful,

    /// <summary>The model that the specialist was extracted from is revoked.</summary>
    Revoked,

    /// <summary>The received bytes are not a packet.</summary>
    Unreadable,

    /// <summary>The helper's class looks like another class of this site: labels are swapped, or the machines differ too much.</summary>
    OtherLabels,
}
