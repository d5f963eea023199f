using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.JobFile.Reading;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Cli.Run;

/// <summary>Gives a command line its job: the stored one of the run that it resumes, or else a new one.</summary>
internal sealed class DataJob(IDataJobMaker maker, JobSettings settings, ILogger logger)
{
    /// <param name="folder">The folder of the results; null for the default.</param>
    /// <exception cref="FlameEdgeException">No job can be made, or the run began with other files or options.</exception>
    public async Task<MadeJob> MakeAsync(string? folder, bool isResume, CancellationToken cancellationToken)
    {
        var title = settings.Overrides.LastOrDefault(static one => one.Path == "job")?.Value is SpecScalar given ? given.Text : maker.Title;
        folder ??= Path.Combine("out", SafeName.From(title) ?? "job");
        var found = maker.Find(folder, cancellationToken);
        var resumed = new ResumedJob(found, settings, folder, FolderRemedies.OfCommands);
        var run = isResume ? await RunFolder.ReadAsync(folder, plan: null, logger, cancellationToken) : null;
        var stored = run is null ? null : run.Job ?? OfEarlierRelease(run, folder, found, resumed, cancellationToken);
        return maker.Present(found, stored is null ? maker.Plan(found, settings, cancellationToken) : resumed.Of(stored), folder);
    }

    // Releases up to 0.6.0 have the job only beside the results, where people may have edited it, and have not stored its doubts.
    private StoredJob? OfEarlierRelease(
        StoredRun run,
        string folder,
        PlanRequest found,
        ResumedJob resumed,
        CancellationToken cancellationToken
    )
    {
        if (
            SavedJob.LatestIn(folder) is not { } saved
            || File.ReadAllText(saved) is not { } text
            || resumed.TryRead(text) is not { } job
            || JobFingerprint.Of(Expansion.Expand(job)) != run.Fingerprint
        )
        {
            return null;
        }

        var lastRows = new SpecOverride(Setting.OfDataset("holdOut").Key, new SpecScalar(new(found.Origin), "20%"));
        var same = job.Evaluation is null ? settings with { Overrides = [lastRows, .. settings.Overrides] } : settings;
        try
        {
            // A forecast has no doubts, and its trials take seconds.
            var hasDoubts = found.Ahead is null && (found.Tables.Count > 0 || found.IsCanoe);
            return new(text) { Doubts = hasDoubts ? maker.Plan(found, same, cancellationToken).Doubts : [] };
        }
        catch (FlameEdgeException)
        {
            // A new run would be refused with these files, but this one has begun.
            return new(text);
        }
    }
}
