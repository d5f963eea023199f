using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Learning;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Plots;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Running;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>Prints and writes what <c>job show</c> is asked for.</summary>
internal sealed class JobShowing(
    OperatorSession session,
    InvocationConfiguration streams,
    bool isJson,
    TimeSpan timeout,
    CancellationToken cancellationToken
)
{
    /// <param name="version">The only version to show and write; null for all, and for the job's own choice.</param>
    /// <param name="folder">The folder for the models; null to write none.</param>
    public async Task RunAsync(JobStatus status, string? version, string? folder)
    {
        // The state also appears if the controller is away, or this user may not fetch.
        var isShown = version is null && JobResults.VersionsIn(status) is not null;
        if (isShown)
        {
            await PrintAsync(status);
        }

        if (isShown && folder is null)
        {
            return;
        }

        try
        {
            var lines = await StoredJobContent.UseAsync(session, new(status.Job), timeout, FetchAsync, cancellationToken);
            lines.ForEach((isJson ? streams.Error : streams.Output).WriteLine);
        }
        catch (ChannelException error) when (version is null && folder is null)
        {
            await streams.Error.WriteLineAsync($"warning: not all {status.VersionCount} versions are listed: {error.Message}");
            await PrintAsync(status);
        }

        async Task<List<string>> FetchAsync(StoredJobContent job)
        {
            var models = await job.ModelsAsync(version);
            if (!isShown)
            {
                // Only the job's state counts gateways.
                var all = (await JobResults.ReadVersionsAsync(job)).Select(one =>
                    one with
                    {
                        Gateways = status.Versions?.FirstOrDefault(counted => counted.Name == one.Name)?.Gateways,
                    }
                );
                List<JobVersion> shown = [.. all.Where(one => version is null || one.Name == models[0].Version)];
                await PrintAsync((version is null ? status : status.WithScoresOf(shown.FirstOrDefault())) with { Versions = shown });
            }

            var isOfStatus = models[0].Checkpoint == (job.Summary.RunCheckpoint ?? job.Summary.Checkpoint);
            return folder is null
                ? []
                : [.. await ModelFolder.WriteAsync(job, models, folder), .. WritePicture(status, isOfStatus, folder)];
        }
    }

    private async Task PrintAsync(JobStatus status)
    {
        var output = streams.Output;
        JobViews.WriteStatus(output, status, isJson);
        if (isJson)
        {
            return;
        }

        if (status.Matrix is { } matrix)
        {
            ClassTable.Write(output, matrix);
        }

        NumberTable.Write(output, status.Numbers);
        var workers = await JobWorkers.ReadAsync(session, status, cancellationToken);
        WriteWorkers(output, status, workers);
        WriteSites(output, status, workers);
        if (DelayText.Of(status.Delays) is { } delays)
        {
            output.WriteLine(PlainText.Of(delays));
        }

        WorthText.Write(output, status.Matrix, status.Importance);
        VersionTable.Write(output, status);
    }

    private static IEnumerable<string> WritePicture(JobStatus status, bool isOfStatus, string folder)
    {
        var path = Path.GetFullPath(Path.Combine(folder, RunResults.ImportanceFile));
        if (!isOfStatus || status.Importance is not { Count: > 0 } importance)
        {
            // Delete the picture of another model, which could be mistaken for this one's.
            BusyFile.Delete(path);
            return [];
        }

        ImportancePlot.Write(path, status.Job, importance);
        return [path];
    }

    private static void WriteWorkers(TextWriter output, JobStatus status, IReadOnlyList<JobWorker> workers)
    {
        if (status.IsLive == true)
        {
            SiteTable.Write(output, workers);
            return;
        }

        var table = Terminal.Table("worker", "agent", "attempt", "phase", "round", "why");
        foreach (var worker in workers)
        {
            table.AddRow(
                Terminal.Cell(worker.Name),
                Terminal.Cell(worker.Agent ?? "-"),
                $"{worker.Attempt}",
                Terminal.Cell(worker.Condition),
                $"{worker.Round}",
                Terminal.Cell(Why(worker))
            );
        }

        if (workers.Count > 0)
        {
            Terminal.Show(output, table);
        }
    }

    // Agents report no workers of a job that has ended.
    private static void WriteSites(TextWriter output, JobStatus status, IReadOnlyList<JobWorker> reported)
    {
        foreach (var site in (status.Sites ?? []).Where(site => reported.All(worker => worker.Name != site.Worker)))
        {
            output.WriteLine($"{site.Worker} on {site.Agent}: {site.Result ?? "it has left no model; run the job again"}");
        }
    }

    private static string Why(JobWorker worker) =>
        worker.MissingSince is { } since
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{(worker.Reason is null ? "" : $"{worker.Reason}, ")}since {since.UtcDateTime:u}"
            )
            : worker.Reason ?? "";
}
