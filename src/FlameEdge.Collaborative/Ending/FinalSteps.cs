using System.Collections.Frozen;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Ending;

/// <summary>Ends the training of an own network with balanced steps on its stored rows.</summary>
/// <remarks>A deep network's recall of a class swings from batch to batch, so the rate falls to 0.</remarks>
internal static class FinalSteps
{
    // After 40 or 60 steps, an old class of a short recording could still be 25 points below its earlier recall.
    private const int Count = 100;
    private const ulong RandomStream = 7;

    /// <summary>Makes the steps.</summary>
    /// <param name="rows">The rows of a step.</param>
    /// <param name="rate">The rate of the first half of the steps.</param>
    public static void Run(Ensemble ensemble, ExampleStore stored, int rows, float rate, ulong seed)
    {
        var samples = new float[rows * ensemble.Model.FeatureCount];
        var labels = new int[rows];
        var random = new PortableRandom(seed, RandomStream);
        var usual = ensemble.Model.LearningRate;
        for (var left = Count; left > 0; left--)
        {
            ensemble.Model.LearningRate = rate * Math.Min(1, 2f * left / Count);
            stored.Draw(rows, random, samples, labels);
            ensemble.Learn(samples, labels, FrozenSet<int>.Empty);
        }

        ensemble.Model.LearningRate = usual;
    }
}
