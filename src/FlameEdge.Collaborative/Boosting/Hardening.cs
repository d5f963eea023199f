using FlameEdge.Models;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>
/// Fits a received specialist to the target's rows. Its helper never saw some of the local classes, so it may fire on them (§5.2, our
/// design).
/// </summary>
internal static class Hardening
{
    private const int Half = 16;
    private const float Pull = 0.02f;

    /// <summary>
    /// Trains for <paramref name="steps"/> steps with balanced logistic loss, and pulls the weights towards those of the packet. Positive
    /// rows count less if there are few.
    /// </summary>
    public static void Apply(
        Stage stage,
        IReadOnlyList<float[]> positives,
        IReadOnlyList<float[]> negatives,
        int steps,
        float learningRate,
        PortableRandom random
    )
    {
        if (positives.Count == 0 || negatives.Count == 0)
        {
            return;
        }

        var network = stage.Network;
        var anchor = network.Parameters.ToArray();
        // A front costs far more than the network behind it, so each row passes it only once.
        var isPatched = stage.Patched is not null;
        if (isPatched)
        {
            positives = [.. stage.Inputs(BinaryTraining.Stack(positives)).ToArray().Chunk(network.FeatureCount)];
            negatives = [.. stage.Inputs(BinaryTraining.Stack(negatives)).ToArray().Chunk(network.FeatureCount)];
        }

        var width = positives[0].Length;
        var rows = new float[2 * Half * width];
        var weights = new float[2 * Half];
        weights.AsSpan(0, Half).Fill(Math.Min(1f, positives.Count / 8f) / (2 * Half));
        weights.AsSpan(Half).Fill(-1f / (2 * Half));
        network.LearningRate = learningRate;
        for (var step = 0; step < steps; step++)
        {
            for (var i = 0; i < 2 * Half; i++)
            {
                var pool = i < Half ? positives : negatives;
                pool[random.Below(pool.Count)].CopyTo(rows, i * width);
            }

            BinaryTraining.Step(network, isPatched ? rows : stage.Inputs(rows), weights, Pull, anchor);
        }
    }
}
