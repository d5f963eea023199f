using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Connects learners to datasets that are still being collected.</summary>
internal interface IFollowedDatasets
{
    /// <summary>
    /// Sets the learner that receives a dataset's later windows, even after its settings change. Null removes the learner.
    /// </summary>
    /// <remarks>With <paramref name="withPast"/>, the learner first receives the rows that are there already.</remarks>
    /// <exception cref="DatasetException">The dataset is not collected here.</exception>
    Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken);

    /// <summary>Passes the answers that are new since the last call to the learner.</summary>
    Task PassAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken);

    /// <summary>Adds a neighbour's class to the dataset, unless the dataset has it. Returns why it is refused, or null.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    Task<string?> AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken);

    /// <summary>Applies a neighbour's changes of classes, apart from those that the dataset has.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    Task ChangeClassesAsync(DatasetSpec dataset, ClassChanges changes, CancellationToken cancellationToken) => Task.CompletedTask;
}
