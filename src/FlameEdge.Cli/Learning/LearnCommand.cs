using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Learning;

/// <summary>Starts the job of a dataset unless it is running, and shows which site knows which class.</summary>
/// <param name="session">The operator's connection.</param>
/// <param name="output">Gets the result.</param>
/// <param name="error">Gets warnings.</param>
internal sealed class LearnCommand(OperatorSession session, TextWriter output, TextWriter error)
{
    /// <summary>The folder of the job's file.</summary>
    public required string Folder { get; init; }

    /// <summary>The first level of all topics.</summary>
    public required string Prefix { get; init; }

    /// <summary>The longest wait for the sites' first reports.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <exception cref="TopologyException">The fleet cannot learn the dataset, or the job's file has a mistake.</exception>
    /// <exception cref="JobFailedException">No controller answers.</exception>
    public async Task RunAsync(string dataset, bool isShared, CancellationToken cancellationToken)
    {
        var job = SafeName.IsSafe(dataset) ? await JobList.FindAsync(session, new(dataset), cancellationToken) : null;
        if (job?.Status is { IsLive: true } live && isShared && !JobStates.IsOver(live))
        {
            throw new TopologyException($"the job '{dataset}' runs without a shared model. Stop it first: flame-edge job stop {dataset}");
        }

        // With --shared, a job between two runs starts the next one at once.
        if (job is null || JobStates.IsOver(job.Status) || (isShared && job.HasEnded))
        {
            var submitted = await SubmitAsync(dataset, isShared, cancellationToken);
            job = await JobList.FindAsync(session, new(dataset), cancellationToken) ?? new(submitted);
        }

        if (job.Doubt is { } doubt)
        {
            await error.WriteLineAsync($"warning: {doubt}", CancellationToken.None);
        }

        Show(job.Status, await JobWorkers.ReadAsync(session, job.Status, cancellationToken));
    }

    private async Task<JobStatus> SubmitAsync(string dataset, bool isShared, CancellationToken cancellationToken)
    {
        var agents = await FleetReading.ReadAsync(session, cancellationToken);
        var fleet = new LearningFleet(agents, dataset);
        fleet.Require();
        await RequireControllerAsync(cancellationToken);
        var file = new LearnFile(Folder, dataset);
        var parcel = file.Prepare(isShared, fleet.JobOf);
        await output.WriteLineAsync($"Job: {file.Path}{(file.IsChanged ? ", with your changes" : string.Empty)}", CancellationToken.None);
        if (fleet.Format is not null && !file.IsChanged)
        {
            await output.WriteLineAsync(
                $"Each gateway sends up to {Math.Ceiling(fleet.BytesOfRun / 1e6)} MB in a run, once a day. "
                    + "The aggregator receives all of that. No picture and no sound is sent.",
                CancellationToken.None
            );
        }

        FleetReading.WarnOfMembers(agents, parcel.Text, error);
        if (fleet.LeftOut is { } leftOut)
        {
            await error.WriteLineAsync($"warning: {leftOut}", CancellationToken.None);
        }

        var status = await JobSubmission.SendAsync(session, parcel, cancellationToken);
        if (JobText.IsLive(parcel.Text))
        {
            await Deadline.TryAsync(
                Timeout,
                TimeProvider.System,
                token => AwaitSitesAsync(parcel.Job, fleet.SiteCount, token),
                cancellationToken
            );
        }
        else if (fleet.LacksClasses)
        {
            await error.WriteLineAsync(
                "warning: a shared model needs labels of a fault and of a healthy time. "
                    + $"Give them, then start the next run at once: flame-edge learn {dataset} --shared",
                CancellationToken.None
            );
        }

        return status;
    }

    private async Task RequireControllerAsync(CancellationToken cancellationToken)
    {
        try
        {
            await session.RequireControllerAsync(cancellationToken);
        }
        catch (JobFailedException silent) when (silent is { IsTimeout: true, InnerException: null })
        {
            throw new JobFailedException($"{silent.Message}. 'flame-edge watch' or 'flame-edge controller' starts one", silent)
            {
                IsTimeout = true,
            };
        }
    }

    private async Task AwaitSitesAsync(JobId job, int count, CancellationToken cancellationToken)
    {
        HashSet<string> reported = new(StringComparer.Ordinal);
        await foreach (var changed in new WorkerFeed(session, job).WatchAsync(cancellationToken))
        {
            reported.UnionWith(changed.Where(static worker => worker.Known is not null).Select(static worker => worker.Name));
            if (reported.Count >= count)
            {
                return;
            }
        }
    }

    private void Show(JobStatus status, IReadOnlyList<JobWorker> workers)
    {
        var isLive = status.IsLive == true;
        var topics = $"Topics: {Prefix}/job/{status.Job}/#";
        if (isLive && status.State == JobPhase.Running)
        {
            var count = workers.Count(static worker => worker.Condition == "running");
            output.WriteLine($"{status.Job}: {count} {(count == 1 ? "gateway learns" : "gateways learn")}. {topics}");
        }
        else
        {
            output.WriteLine($"{JobViews.Line(status)}. {topics}");
        }

        if (isLive)
        {
            SiteTable.Write(output, workers);
        }
        else if (status.Matrix is { } matrix)
        {
            ClassTable.Write(output, matrix);
        }
        else
        {
            output.WriteLine($"Run 'flame-edge learn {status.Job}' again to see the result.");
        }
    }
}
