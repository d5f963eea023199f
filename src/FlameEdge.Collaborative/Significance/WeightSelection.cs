using System.Numerics.Tensors;
using FlameEdge.Collaborative.Boosting;

namespace FlameEdge.Collaborative.Significance;

/// <summary>
/// Selects single weights in place of whole units, by |w · (E_c[∂s/∂w] − E_rest[∂s/∂w])|. Here s is the score of a specialist that still
/// has all units (§4.2's weight-level form; our design).
/// </summary>
/// <remarks>
/// At equal size, whole units do better (§9.2), because each single weight also needs its index. Use this if the budget is below one unit
/// per layer.
/// </remarks>
internal static class WeightSelection
{
    /// <summary>1 for the <paramref name="count"/> most significant parameters and the output's bias, 0 for the others.</summary>
    public static float[] Mask(Stage stage, HeldOutRows rows, int count)
    {
        var weights = Gradients(stage, rows.Positives);
        TensorPrimitives.Subtract(weights, Gradients(stage, rows.Negatives), weights);
        TensorPrimitives.Multiply(weights, stage.Network.Parameters, weights);
        var mask = new float[weights.Length];
        foreach (
            var place in Enumerable
                .Range(0, weights.Length)
                .OrderByDescending(place => Math.Abs(weights[place]))
                .ThenBy(place => place)
                .Take(count)
        )
        {
            mask[place] = 1;
        }

        mask[^1] = 1;
        return mask;
    }

    /// <summary>Sets the parameters to zero that <paramref name="mask"/> does not keep.</summary>
    public static void Apply(Stage stage, float[] mask)
    {
        var parameters = stage.Network.Parameters.ToArray();
        TensorPrimitives.Multiply(parameters, mask, parameters);
        stage.Network.Replace(parameters);
    }

    // Mean over rows of the score's gradient.
    private static float[] Gradients(Stage stage, IReadOnlyList<float[]> rows)
    {
        var slopes = new float[rows.Count];
        stage.Network.Forward(stage.Inputs(BinaryTraining.Stack(rows)), slopes);
        slopes.AsSpan().Fill(1f / rows.Count);
        stage.Network.Backward(slopes);
        return stage.Network.ParameterGradients.ToArray();
    }
}
