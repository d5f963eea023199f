using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees;

/// <summary>The aggregator's part in boosted trees: updates are sums over rows, and it grows trees from them.</summary>
internal sealed class TreeUpdates(TreeShape shape, TreeGrower grower) : IOwnUpdates
{
    /// <inheritdoc/>
    public ParameterLayout Layout => shape.Sums;

    /// <inheritdoc/>
    public IServerOptimizer Server => grower;

    /// <summary>Those of a job with trees; null in another.</summary>
    public static TreeUpdates? For(JobSpec job, ITrainer trainer) =>
        trainer is TreeTrainer { Shape: var shape } ? new(shape, new TreeGrower(shape, job.Training.LearningRate, job.Seed)) : null;

    /// <inheritdoc/>
    public IReadOnlyList<FeatureShare> ImportanceOf(DataDescription? description)
    {
        var gains = grower.Gains.ToArray();
        var names = description is null ? [] : FeatureNames.Of(description);
        var total = gains.Sum(gain => (double)gain);
        return [.. gains.Select(ShareOf).OrderByDescending(feature => feature.Share)];

        FeatureShare ShareOf(float gain, int index) =>
            new(names.Count == gains.Length ? names[index] : $"feature {index}", total > 0 ? gain / total : 0);
    }
}
