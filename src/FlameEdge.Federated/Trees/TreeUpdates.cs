using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees;

/// <summary>The aggregator's part in boosted trees: updates are sums over rows, and it grows trees from them.</summary>
internal sealed class TreeUpdates(JobSpec job, TreeShape shape, DataDescription? described) : IOwnUpdates
{
    private readonly TreeGrower _grower = new(shape, job.Training.LearningRate, job.Seed)
    {
        Categories = CategoriesOf(job, shape, described),
    };

    /// <inheritdoc/>
    public ParameterLayout Layout => shape.Sums;

    /// <inheritdoc/>
    public IServerOptimizer Server => _grower;

    /// <summary>Creates the aggregator's part; null if the job has no trees.</summary>
    public static TreeUpdates? For(JobSpec job, ITrainer trainer, DataDescription? description = null) =>
        trainer is TreeTrainer trees ? new(job, trees.Shape, description) : null;

    /// <inheritdoc/>
    public IReadOnlyList<FeatureShare> ImportanceOf(DataDescription? description)
    {
        var gains = _grower.Gains.ToArray();
        var names = description is null ? NamedColumns() : FeatureNames.Of(description);
        var total = gains.Sum(gain => (double)gain);
        return [.. gains.Select(ShareOf).OrderByDescending(feature => feature.Share)];

        FeatureShare ShareOf(float gain, int index) =>
            new(names.Count == gains.Length ? names[index] : $"feature {index}", total > 0 ? gain / total : 0);
    }

    // Categories that a job lists under 'features' are drawn like measured values: stored runs have begun that way.
    private static int[] CategoriesOf(JobSpec job, TreeShape shape, DataDescription? description)
    {
        if (description is null || !job.Datasets.Values.Any(static dataset => dataset.Source is { Categories.Count: > 0 }))
        {
            return [];
        }

        bool[] areCategories = [.. description.Features.SelectMany(static one => Enumerable.Repeat(one.Kind == "category", one.Width))];
        return areCategories.Length == shape.Features ? [.. Enumerable.Range(0, shape.Features).Where(at => areCategories[at])] : [];
    }

    // If the job file fixes the features, the workers agree on no description. The names then come from the job file.
    private List<string> NamedColumns() =>
        job.Datasets.Values.Select(dataset => dataset.Source).OfType<SourceSpec>().FirstOrDefault() is { Window: null } source
        && source.Features.All(feature => feature.Kind == "value")
            ? [.. source.Features.Select(feature => feature.Column)]
            : [];
}
