using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Datasets of which some can be learned from while they are collected.</summary>
internal interface IFollowedDatasets
{
    /// <summary>Sets the learner of a dataset's later windows, through all changes of its settings. Null removes it.</summary>
    /// <remarks>With <paramref name="withPast"/>, the learner first receives the rows that are there already.</remarks>
    /// <exception cref="DatasetException">The dataset is not collected here.</exception>
    Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken);

    /// <summary>Passes the answers that are new since the last call to the learner.</summary>
    Task PassAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken);

    /// <summary>Makes a neighbour's class one of the dataset, unless it is one. Returns why it is refused, or null.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    Task<string?> AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken);
}
