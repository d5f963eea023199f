using FlameEdge.Data.Code;
using FlameEdge.JobFile;
using FlameEdge.Models.Loading;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Programs;

/// <summary>
/// Completes the job of <c>FromCsv</c> or <c>FromRows</c> before it runs: by the planner, or from the run that is resumed.
/// </summary>
/// <param name="job">The job as the program has changed it.</param>
/// <param name="namesWorkers">True if the program names the workers to run.</param>
/// <param name="log">Gets a line for each decision.</param>
internal sealed class ProgramPlanning(ProgramJob program, JobSpec job, bool namesWorkers, DatasetLoader loader, Action<string> log)
{
    private readonly JobSettings _settings = program.SettingsOf(job, namesWorkers);

    /// <summary>Reads the rows, and plans a new run.</summary>
    /// <param name="fetched">Keeps rows from code for the run.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">No job can be made from the rows.</exception>
    public async Task<(JobSpec Job, StoredJob? Stored)> PlanAsync(FetchedSources fetched, CancellationToken cancellationToken)
    {
        if (program.RequestOf(job, loader) is not { } request)
        {
            return (job, null);
        }

        foreach (var dataset in job.Datasets.Values.Where(static one => one.Source?.Code is not null))
        {
            await fetched.FetchAsync(dataset, cancellationToken);
            if (!request.ToleratesFaults)
            {
                // The run cannot do without these rows, so the other trainers' code is not called.
                fetched.Of<CopiedRows>(dataset.Source!); // Only datasets with a source get here.
            }
        }

        var planned = JobPlanner.Plan(request with { Note = log }, _settings, topology: null, cancellationToken).Finish();
        foreach (var line in planned.Decisions)
        {
            log(line);
        }

        return Ready(planned);
    }

    /// <summary>The job that a run began with, although its rows may favour other choices by now.</summary>
    /// <exception cref="Diagnostics.TopologyException">The run began with other files or arguments.</exception>
    public (JobSpec Job, StoredJob? Stored) Resume(StoredRun run, string folder)
    {
        if (run.Job is not { Text: not null } stored || program.RequestOf(job, loader) is not { } request)
        {
            return (EarlierRun.JobOf(program, job, run), null);
        }

        // The stored job has its number of trees, whatever the number of rounds is now.
        var settings = _settings with { Overrides = [.. program.Settings.Overrides, .. program.ModelValues()] };
        return Ready(
            new ResumedJob(request with { Note = log }, settings, folder, FolderRemedies.OfPrograms) { NamesKind = true }.Of(stored)
        );
    }

    // A job file cannot hold rows from code, or the changes of a program.
    private (JobSpec Job, StoredJob? Stored) Ready(PlannedJob planned) =>
        (
            _settings.Read(planned.Tree),
            new(SpecYaml.Of(planned.Tree)) { Doubts = planned.Doubts, IsComplete = program.HasFiles && job == program.Made }
        );
}
