using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Aggregation;

/// <summary>A learning method whose updates are not changes of the model. The updates have their own layout and optimizer.</summary>
internal interface IOwnUpdates
{
    /// <summary>The layout of an update.</summary>
    ParameterLayout Layout { get; }

    /// <summary>Makes the next model from the mean of the updates, in place of the job's optimizer.</summary>
    IServerOptimizer Server { get; }

    /// <summary>The importance of each feature, as <see cref="Server"/> has learned it, with the largest share first.</summary>
    /// <param name="description">Names the features. If it is null, the features get the names from the job, or numbers.</param>
    IReadOnlyList<FeatureShare> ImportanceOf(DataDescription? description);
}
