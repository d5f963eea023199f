using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Aggregation;

/// <summary>A learning method whose updates are not changes of the model. The updates have their own layout and optimizer.</summary>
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
