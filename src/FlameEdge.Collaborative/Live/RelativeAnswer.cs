using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Collaborative.Live;

/// <summary>Combines the predictions of a site's models and of its relative specialists for a window.</summary>
internal static class RelativeAnswer
{
    /// <summary>Returns the prediction, with the specialists' answer for the classes that they decide.</summary>
    /// <param name="naming">The prediction of the models.</param>
    /// <param name="shares">Their probability of each class. It is changed.</param>
    /// <param name="relative">The prediction of the specialists.</param>
    /// <param name="canName">True for a class that the network has learned.</param>
    public static Naming Of(Naming naming, float[] shares, RelativeNaming relative, Func<int, bool> canName)
    {
        var decides = relative.Decides;
        naming = naming with { Relative = relative, BySpecialists = relative.Label };
        if (!decides.Contains(true))
        {
            return naming;
        }

        bool IsOfNetwork(int label) => label == 0 || (!decides[label] && canName(label));
        var alone =
            relative.AloneLabel >= 0 && decides[relative.AloneLabel] ? relative.AloneLabel
            : IsOfNetwork(naming.By.Own) ? naming.By.Own
            : 0;
        naming = naming with { Alone = alone, IsGuess = false };
        if (relative.Label >= 0 && decides[relative.Label])
        {
            var confidence = Logits.Sigmoid(relative.Answer);
            return naming with { Class = relative.Label, Confidence = confidence, From = relative.Helper, KnownFrom = relative.Helper };
        }

        // Classes that the network cannot or must not predict count as healthy, because the specialists found no fault.
        for (var label = 1; label < shares.Length; label++)
        {
            if (!IsOfNetwork(label))
            {
                shares[0] += shares[label];
                shares[label] = 0;
            }
        }

        var best = TensorPrimitives.IndexOfMax<float>(shares);
        var most = best == 0 && relative.Label < 0 ? Logits.Sigmoid(-relative.Answer) : 1;
        return naming with { Class = best, Confidence = Math.Min(shares[best], most) };
    }
}
