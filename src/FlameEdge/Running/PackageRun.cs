using FlameEdge.Data.Code;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Planning.Programs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Running;

/// <summary>A run that a program has asked for with <see cref="FlameEdgeJob"/>.</summary>
internal sealed partial class PackageRun(FlameEdgeJobOptions options, IProgress<RoundResult>? progress)
{
    private readonly ILoggerFactory _loggers = options.Loggers ?? NullLoggerFactory.Instance;

    /// <summary>Runs a job file.</summary>
    public async Task<FlameEdgeResult> RunAsync(string path, CancellationToken cancellationToken)
    {
        var logger = _loggers.CreateLogger("FlameEdge.Job");
        var file = new JobFileRun(
            (settings, encoding) => options.Read(path, settings, encoding),
            _ => options.Folder,
            line => LogLine(logger, line)
        );
        string[] overrides = [.. options.Overrides.Select(static value => $"{value.Key}={value.Value}")];
        var (reading, job) = await file.ReadAsync(overrides, encoding: null, options.Resume, logger, cancellationToken)
            .ConfigureAwait(false);
        return await RunAsync(options.PlanOf(reading), job, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Runs a job.</summary>
    /// <param name="job">What the run stores of its job file; null without one.</param>
    public async Task<FlameEdgeResult> RunAsync(JobPlan plan, StoredJob? job, CancellationToken cancellationToken)
    {
        Check(plan);
        var folder = Path.GetFullPath(options.Folder ?? Directory.CreateTempSubdirectory("flameedge-").FullName);
        try
        {
            return await RunAsync(plan, job, folder, cancellationToken).ConfigureAwait(false);
        }
        catch when (options.Folder is null)
        {
            Directory.Delete(folder, recursive: true);
            throw;
        }
    }

    private async Task<FlameEdgeResult> RunAsync(JobPlan plan, StoredJob? job, string folder, CancellationToken cancellationToken)
    {
        var logger = _loggers.CreateLogger("FlameEdge.Job");
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var observer = new ProgressObserver(progress, logger, stopping);
        using var fetched = new FetchedSources(folder, options.Time);
        var loader = new DatasetLoader(fetched);
        if (await PlannedAsync(plan, folder, fetched, loader, logger, cancellationToken).ConfigureAwait(false) is { } planned)
        {
            (plan, job) = (Expansion.Expand(planned.Job), planned.Stored);
        }

        var run = new JobRun(RequestOf(folder) with { Loader = loader, Job = job }, plan, options.Parts, _loggers, TextWriter.Null);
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

    // Programs that each run a part of the job see different rows, and could not agree on a plan.
    private async Task<(JobSpec Job, StoredJob? Stored)?> PlannedAsync(
        JobPlan plan,
        string folder,
        FetchedSources fetched,
        DatasetLoader loader,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        if (plan.Job.Origin is not ProgramJob program || (options.Workers.Count > 0 && options.Workers.Count < plan.Workers.Count))
        {
            return null;
        }

        var planning = new ProgramPlanning(program, plan.Job, options.Workers.Count > 0, loader, line => LogLine(logger, line));
        if (options.Resume && await RunFolder.ReadAsync(folder, plan, logger, cancellationToken).ConfigureAwait(false) is { } run)
        {
            return planning.Resume(run, folder);
        }

        // The folder takes the copies of the rows.
        DurableFile.Change(folder, () => Directory.CreateDirectory(folder));
        return await planning.PlanAsync(fetched, cancellationToken).ConfigureAwait(false);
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
            Remedies = FolderRemedies.OfPrograms,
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
