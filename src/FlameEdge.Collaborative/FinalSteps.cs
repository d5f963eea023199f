using System.Collections.Frozen;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>Ends the training of an own network with balanced steps on its stored rows, and mixes it with its twin anew.</summary>
/// <remarks>
/// A deep network's recall of a class swings from batch to batch, so the rate falls to 0. The mix of the last batches may favour a helped
/// network that has learned the older classes too slowly.
/// </remarks>
internal static class FinalSteps
{
    // After 40 or 60 steps, an old class of a short recording could still be 25 points below its earlier recall.
    private const int Count = 100;
    private const ulong RandomStream = 7;

    /// <summary>Trains both models on the same batches.</summary>
    /// <param name="rows">The rows of a step.</param>
    public static void Run(Ensemble helped, UnaidedLearner? twin, ExampleStore stored, int rows, CanoeSettings settings, ulong seed)
    {
        var samples = new float[rows * helped.Model.FeatureCount];
        var labels = new int[rows];
        foreach (var ensemble in new[] { helped, twin?.Alone }.OfType<Ensemble>())
        {
            var random = new PortableRandom(seed, RandomStream);
            var usual = ensemble.Model.LearningRate;

            // With specialists, a network learns with fixed statistics, and the faster rate makes it unstable.
            var rate = ensemble.Stages.Count > 0 ? settings.LearningRate : settings.AloneRate;
            for (var left = Count; left > 0; left--)
            {
                ensemble.Model.LearningRate = rate * Math.Min(1, 2f * left / Count);
                stored.Draw(rows, random, samples, labels);
                ensemble.Learn(samples, labels, FrozenSet<int>.Empty);
            }

            ensemble.Model.LearningRate = usual;
        }

        twin?.FitShare(helped, stored);
    }
}
