using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Datasets of which some can be learned from while they are collected.</summary>
internal interface IFollowedDatasets
{
    /// <summary>Lets somebody learn from a dataset from now on, through all changes of its settings; null for nobody. The rows that are there already come first where <paramref name="withPast"/> says so.</summary>
    /// <exception cref="DatasetException">The dataset is not collected here.</exception>
    Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken);

    /// <summary>Hands the learner what people have answered since it was asked last.</summary>
    Task TellAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken);
}
