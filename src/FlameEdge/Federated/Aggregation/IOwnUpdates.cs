using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Aggregation;

/// <summary>A way to learn whose updates are no changes of the model. They have a layout and an optimizer of their own.</summary>
internal interface IOwnUpdates
{
    /// <summary>The values of an update.</summary>
    ParameterLayout Layout { get; }

    /// <summary>Makes the next model from the mean of the updates, in place of the job's optimizer.</summary>
    IServerOptimizer Server { get; }

    /// <summary>The features by what <see cref="Server"/> has learned from them, the largest share first.</summary>
    /// <param name="description">Names the features. Without one they have the job's names, or numbers.</param>
    IReadOnlyList<FeatureShare> ImportanceOf(DataDescription? description);
}
