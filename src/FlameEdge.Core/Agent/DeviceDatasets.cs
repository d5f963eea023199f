using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Reads a job's datasets on one agent. Its reports and errors are safe to log and send.</summary>
internal sealed class DeviceDatasets(
    IDescribedDatasets datasets,
    CodeDatasets ofCode,
    DataAccess access,
    DataFaults faults,
    DataWarnings warnings
) : IDescribedDatasets, IFollowedDatasets
{
    /// <summary>
    /// Called with a description of what the agent lacks while a live job waits for windows, or with null if it lacks nothing.
    /// </summary>
    public Action<string?> Lacks { get; init; } = static _ => { };

    /// <summary>The agent's floor, which applies to all that is read here.</summary>
    public RowFloor Floor { get; init; }

    /// <summary>True for a Canoe site, which also learns its small classes.</summary>
    public bool IsSite { get; init; }

    /// <summary>The rows that the worker keeps from run to run; null unless it is a trainer of a repeating job.</summary>
    public StoredCopies? Copies { get; init; }

    /// <inheritdoc/>
    public Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken) =>
        Followed(dataset).FollowAsync(access.Resolve(dataset), learner, withPast, cancellationToken);

    /// <inheritdoc/>
    public Task PassAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        Followed(dataset).PassAnswersAsync(access.Resolve(dataset), cancellationToken);

    /// <inheritdoc/>
    public Task<string?> AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken) =>
        Followed(dataset).AddClassAsync(access.Resolve(dataset), name, cancellationToken);

    /// <inheritdoc/>
    public Task ChangeClassesAsync(DatasetSpec dataset, ClassChanges changes, CancellationToken cancellationToken) =>
        Followed(dataset).ChangeClassesAsync(access.Resolve(dataset), changes, cancellationToken);

    /// <inheritdoc/>
    public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        faults.GuardAsync(async () =>
        {
            var own = await OwnAsync(dataset, cancellationToken);
            var survey = ofCode.Or(datasets, own).SurveyAsync(own with { Floor = Floor }, cancellationToken);
            if (own.IsLive && !survey.IsCompleted)
            {
                Lacks($"needs {TelemetryCollector.EnoughForScale} windows of {own.Id} for the common scale");
                try
                {
                    await survey;
                }
                finally
                {
                    Lacks(null);
                }
            }

            var report = await survey;
            if (Copies is not null && report?.Copies is { } renewed)
            {
                await Copies.KeepAsync(own, renewed, cancellationToken);
            }

            return report is null ? null : Shared(report with { Copies = null });
        });

    /// <inheritdoc/>
    public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
        faults.GuardAsync(async () =>
        {
            var own = await OwnAsync(dataset, cancellationToken);
            var floored = own with { Floor = Floor, KeepsSmallClasses = IsSite };
            return Shared(await ofCode.Or(datasets, own).LoadAsync(floored, description, cancellationToken));
        });

    /// <inheritdoc/>
    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        faults.GuardAsync(() =>
            datasets.CompleteAsync(
                (dataset.Source is null ? dataset : access.Resolve(dataset)) with
                {
                    Floor = Floor,
                },
                description,
                cancellationToken
            )
        );

    private Task<DatasetSpec> OwnAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        var own = access.Resolve(dataset);
        return Copies?.AddToAsync(dataset.Id, own, cancellationToken) ?? Task.FromResult(own);
    }

    private DataReport Shared(DataReport report) =>
        report with
        {
            Source = access.Named(report.Source),
            Warnings = Shared(report.WarningsForOthers, report.Warnings),
        };

    private DescribedRows Shared(DescribedRows rows)
    {
        var shared = Shared(rows.WarningsForOthers, rows.Warnings);
        shared.ForEach(warnings.Log);
        return rows with { Warnings = shared };
    }

    private List<string> Shared(IEnumerable<string> forOthers, IEnumerable<string> whole)
    {
        List<string> shared = [.. forOthers.Select(access.Named)];
        warnings.Note(shared, whole.Select(access.Named));
        return shared;
    }

    private IFollowedDatasets Followed(DatasetSpec dataset) =>
        datasets as IFollowedDatasets
        ?? throw new DatasetException($"dataset '{dataset.Id}' cannot be followed: this program collects no telemetry");
}
