using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;

namespace FlameEdge.Hosting.Telemetry;

/// <summary>Provides datasets from a telemetry collector and from files.</summary>
/// <param name="collector">The collector; null if nothing is collected.</param>
/// <param name="patience">The timeout for waiting for rows.</param>
/// <param name="files">Reads the datasets that are not collected.</param>
internal sealed class TelemetryDatasets(TelemetryCollector? collector, TimeSpan patience, IDescribedDatasets files)
    : IDescribedDatasets,
        IFollowedDatasets
{
    private readonly DatasetLoader _loader = new();

    public async Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        if (!IsCollected(dataset))
        {
            return await files.SurveyAsync(dataset, cancellationToken);
        }

        if (dataset.Predicts == PredictionKind.Classes)
        {
            throw new DatasetException(
                $"telemetry '{dataset.Id}' has one class or measured values for each row; 'predict: classes' needs files"
            );
        }

        // The collector is not null, because it collects this dataset.
        var (settings, rows) = dataset.IsLive
            ? await collector!.WindowsAsync(dataset, patience, cancellationToken)
            : await collector!.RowsAsync(dataset, patience, isOfJob: null, hasScale: dataset.OffersScale, cancellationToken);
        return settings.IsMedia && !dataset.IsLive
            ? ChosenRows.Of(dataset, MediaTable.Of(settings, rows)).Report(dataset)
            : TelemetryReports.Of(dataset, settings, rows);
    }

    public async Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken)
    {
        if (!IsCollected(dataset))
        {
            return await files.LoadAsync(dataset, description, cancellationToken);
        }

        // People may have added a class after the job's classes were agreed.
        Predicate<string>? isOfJob = description is { Classes: var agreed, PredictsInput: false }
            ? name => IndexOf(agreed, name) >= 0
            : null;
        var hasScale = description is { KeepsScale: true, IsScaledInModel: false };

        // The collector is not null, because it collects this dataset.
        var (settings, rows) = await collector!.RowsAsync(dataset, patience, isOfJob, hasScale, cancellationToken);
        if (settings.IsMedia)
        {
            return _loader.Load(dataset, MediaTable.Of(settings, rows), description);
        }

        description ??= settings.LearnsNumbers ? TelemetryReports.DescriptionOf(dataset, settings, rows) : null;
        return new(
            description is null ? _loader.Load(dataset, rows) : _loader.Load(dataset, Arrange(rows, settings, description), description),
            []
        );
    }

    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        files.CompleteAsync(dataset, description, cancellationToken);

    Task IFollowedDatasets.FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken) =>
        IsCollected(dataset)
            ? collector!.FollowAsync(dataset.Id, learner, withPast, cancellationToken)
            : throw new DatasetException(
                $"dataset '{dataset.Id}' is not telemetry of this agent, and a live job needs telemetry; "
                    + "name it in the section telemetry of the agent's configuration"
            );

    Task IFollowedDatasets.PassAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        collector?.PassAnswersAsync(dataset.Id, cancellationToken) ?? Task.CompletedTask;

    Task<string?> IFollowedDatasets.AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken) =>
        collector?.AddClassAsync(dataset.Id, name, cancellationToken) ?? Task.FromResult<string?>("this agent collects no telemetry");

    Task IFollowedDatasets.ChangeClassesAsync(DatasetSpec dataset, ClassChanges changes, CancellationToken cancellationToken) =>
        collector?.ChangeClassesAsync(dataset.Id, changes, cancellationToken) ?? Task.CompletedTask;

    private bool IsCollected(DatasetSpec dataset) => dataset.Source is null && collector?.Has(dataset.Id) == true;

    // The rows in the common order of features and classes; a feature that is not measured here is missing.
    private static Dataset Arrange(Dataset rows, TelemetrySettings settings, DataDescription description)
    {
        RequireFit(settings, description);
        string[] names = [.. LearnedColumns.Of(settings).All.Select(static column => column.Input)];
        var columns = ColumnPlaces.Of([.. description.Features.Select(static feature => feature.Input)], names);
        int[] classes = [.. settings.Classes.Select((name, own) => description.PredictsInput ? own : IndexOf(description.Classes, name))];
        if (classes.Contains(-1))
        {
            throw new DatasetException(
                $"telemetry '{settings.Name}' has the class '{settings.Classes[Array.IndexOf(classes, -1)]}'; "
                    + $"the job's classes are {string.Join(", ", description.Classes)}. Use the same list in the settings of all gateways."
            );
        }

        var classCount = description.PredictsInput ? rows.ClassCount : description.Count;
        if (columns.SequenceEqual(Enumerable.Range(0, names.Length)) && classes.SequenceEqual(Enumerable.Range(0, classCount)))
        {
            return rows;
        }

        var width = columns.Length * rows.ValuesPerScale;
        var features = new float[checked(rows.Count * width)];
        for (var row = 0; row < rows.Count; row++)
        {
            NamedValues.Pick(rows.Features.Span[(row * rows.FeatureCount)..], columns, settings.RawSamples).CopyTo(features, row * width);
        }

        var labels = Array.ConvertAll(rows.Labels.ToArray(), label => settings.LearnsNumbers ? label : classes[label]);
        return WindowFeatures.DatasetOf(settings, columns.Length, classCount, features, labels, rows.Measured);
    }

    private static void RequireFit(TelemetrySettings settings, DataDescription description)
    {
        if (!description.PredictsInput && description.Measured is null == settings.LearnsNumbers)
        {
            throw new DatasetException(
                $"telemetry '{settings.Name}' has {(settings.LearnsNumbers ? "measured values" : "classes")} as labels, "
                    + $"and the job learns {(settings.LearnsNumbers ? "classes" : "measured values")}; "
                    + "use the same 'classes' and 'label' in the settings of all gateways"
            );
        }

        if (CalendarFeatures.TextOf(description) is { } calendar)
        {
            throw new DatasetException(
                $"telemetry '{settings.Name}': the job learns from the {calendar}, which only files supply; learn without 'calendar'"
            );
        }

        if (description.LearnsChange)
        {
            throw new DatasetException($"telemetry '{settings.Name}': only files can learn a change; learn without 'learn' and 'history'");
        }

        if (settings.IsRaw != (description.Window?.IsRaw == true))
        {
            throw new DatasetException(
                $"telemetry '{settings.Name}': the job learns from {(settings.IsRaw ? "features of windows" : "raw samples")}; "
                    + "write the same 'features' here"
            );
        }

        if (
            description.Window is ({ IsOfFiles: true } or { IsRaw: true }) and var window
            && WindowBuffer.Described(settings)?.Samples != window.Samples
        )
        {
            throw new DatasetException(
                $"telemetry '{settings.Name}': the job learns from windows of {window.Samples} samples; write the same 'window' here"
            );
        }
    }

    private static int IndexOf(IReadOnlyList<string> classes, string name)
    {
        var composed = ComposedText.Of(name);
        return First(other => other == name)
            ?? First(other => ComposedText.Of(other) == composed)
            ?? First(other => ComposedText.Of(other).Equals(composed, StringComparison.OrdinalIgnoreCase))
            ?? -1;

        int? First(Func<string, bool> fits) => classes.Index().Where(pair => fits(pair.Item)).Min(static pair => (int?)pair.Index);
    }
}
