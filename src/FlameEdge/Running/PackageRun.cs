using FlameEdge.Planning;
using FlameEdge.Data.Code;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Running;

/// <summary>A run that a program has asked for with <see cref="FlameEdgeJob"/>.</summary>
internal sealed partial class PackageRun(FlameEdgeJobOptions options, IProgress<RoundResult>? progress)
{
    private readonly ILoggerFactory _loggers = options.Loggers ?? NullLoggerFactory.Instance;

    public async Task<FlameEdgeResult> RunAsync(JobPlan plan, CancellationToken cancellationToken)
    {
        Check(plan);
        var folder = Path.GetFullPath(options.Folder ?? Directory.CreateTempSubdirectory("flameedge-").FullName);
        try
        {
            return await RunAsync(plan, folder, cancellationToken).ConfigureAwait(false);
        }
        catch when (options.Folder is null)
        {
            Directory.Delete(folder, recursive: true);
            throw;
        }
    }

    private async Task<FlameEdgeResult> RunAsync(JobPlan plan, string folder, CancellationToken cancellationToken)
    {
        var logger = _loggers.CreateLogger("FlameEdge.Job");
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var observer = new ProgressObserver(progress, logger, stopping);
        using var fetched = new FetchedSources(folder, options.Time);
        var loader = new DatasetLoader(fetched);
        plan = await ChosenAsync(plan, folder, fetched, loader, logger, cancellationToken).ConfigureAwait(false);
        var run = new JobRun(RequestOf(folder) with { Loader = loader }, plan, options.Parts, _loggers, TextWriter.Null);
        RunResults results;
        try
        {
            results = await run.RunAsync(work => work(observer), stopping.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (observer.Fault is not null)
        {
            observer.Fault.Throw();
            throw;
        }

        var record = results.Results.OrderBy(static result => result.Server, StringComparer.Ordinal).FirstOrDefault();
        if (results.Results.FirstOrDefault(static result => result.State != "completed") is { } failed)
        {
            throw new JobFailedException($"{failed.Title} has failed: {failed.Reason}");
        }

        foreach (var note in results.Notes)
        {
            LogLine(logger, note);
        }

        IReadOnlyList<string> lacks = plan.Job.Model is { HasNoPredictor: true } ? [OwnModel.NoPredictor] : results.Notes;
        var modelFile = plan.Job.Model is { NeedsModule: true } ? OwnModel.ResultFile : SiteFile.Predictor;
        return new(
            folder,
            options.Folder is null,
            record,
            lacks.Count > 0 ? string.Join(' ', lacks) : null,
            modelFile,
            [.. options.Engines]
        );
    }

    // Programs that each run a part of the job see different rows, and could not agree on a choice.
    private async Task<JobPlan> ChosenAsync(
        JobPlan plan,
        string folder,
        FetchedSources fetched,
        DatasetLoader loader,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        if (plan.Job.Origin is not OpenJob open || (options.Workers.Count > 0 && options.Workers.Count < plan.Workers.Count))
        {
            return plan;
        }

        // This also creates the folder, which then takes the copies of the rows.
        var stored = await RunFolder.ReadAsync(folder, plan, logger, cancellationToken).ConfigureAwait(false);
        if (options.Resume && stored is not null)
        {
            return Expansion.Expand(open.Resumed(plan.Job, stored));
        }

        var choice = await open.ChooseAsync(plan.Job, fetched, loader, cancellationToken).ConfigureAwait(false);
        foreach (
            var line in choice.Lines(
                "give FromCsv 'categories: []', or FromRows the setting categories = none",
                "give the job an Optimizer"
            )
        )
        {
            LogLine(logger, line);
        }

        return Expansion.Expand(open.With(plan.Job, choice));
    }

    private RunRequest RequestOf(string folder) =>
        new()
        {
            Mqtt = options.Mqtt?.Copy() ?? new MqttOptions(),
            HasBroker = options.Mqtt is not null,
            IsInProcess = options.Mqtt is null,
            IsSimulated = options.Simulate,
            Workers = [.. options.Workers],
            Out = folder,
            IsResume = options.Resume,
            Time = options.Time,
            Remedies = new("set FlameEdgeJobOptions.Resume", "another FlameEdgeJobOptions.Folder"),
        };

    private void Check(JobPlan plan)
    {
        if (options is { Resume: true, Folder: null })
        {
            throw Wrong(options, "Resume continues the run in a folder. Set Folder too");
        }

        if (options is { Simulate: true, Mqtt: not null })
        {
            throw Wrong(options, "Simulate runs all workers in this process, without a broker. Leave Mqtt null, or Simulate false");
        }

        if (ChosenWorkers.Fault([.. options.Workers], plan) is { } fault)
        {
            throw Wrong(options, $"Workers holds {fault}");
        }

        if (options is { Workers.Count: > 0, Mqtt: null } && options.Workers.Count < plan.Workers.Count)
        {
            throw Wrong(
                options,
                "Workers leaves some of the job to other programs, and only a broker connects them. Set Mqtt, or leave Workers empty"
            );
        }

        ChosenWorkers.RequireData(plan);
    }

    private static ArgumentException Wrong(FlameEdgeJobOptions options, string message) => new(message, nameof(options));

    [LoggerMessage(Level = LogLevel.Information, Message = "{Line}")]
    private static partial void LogLine(ILogger logger, string line);
}
