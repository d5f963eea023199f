using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting.Agents;

/// <summary>Everything that watches one run of a worker: its log and, for a top aggregator, notices, results and the handing over of checkpoints.</summary>
internal sealed partial class RunWatch : IJobObserver, IAsyncDisposable
{
    private static readonly TimeSpan LastWord = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PartingWord = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RestartAfter = TimeSpan.FromSeconds(10);
    private readonly AgentWorker worker;
    private readonly JobNotices? notices;
    private readonly JobEvents? events;
    private readonly TaskGroup handing;

    public RunWatch(AgentCore core, AgentJob job, AgentWorker worker, JobPlan plan, IStateStore state, WorkerLog log)
    {
        this.worker = worker;
        List<IJobObserver> all = [this, log];
        if (plan.Find(worker.Id) is { } own && plan.IsTop(own))
        {
            Handover = new CheckpointHandover(state, worker.Id, job.TellAsync, core.Setup.Time);
            notices = new JobNotices(core.Setup.Bulletin, plan, core.Agent, announcesSpec: false);
            all.AddRange([notices, Handover]);
            if (core.Setup.ResultsOf(plan, own) is { } results)
            {
                all.Add(results);
            }
        }

        if (plan.Find(worker.Id) is { } teller && JobEvents.AreToldBy(plan, teller))
        {
            events = new JobEvents(core.Setup.Bulletin, plan.Job.Name, teller, core.Agent);
            all.Add(events);
        }

        Observer = new ObserverGroup(all);
        var logger = log.CreateLogger(typeof(CheckpointHandover).FullName!);
        handing = new(error => LogHandoverFailed(logger, error.Message));
        if (Handover is not null)
        {
            handing.StartAndRestart(RestartAfter, core.Setup.Time, Handover.RunAsync);
        }
    }

    /// <summary>Who the runner tells.</summary>
    public IJobObserver Observer { get; }

    /// <summary>What hands checkpoints over; null for a worker that is no top aggregator.</summary>
    public CheckpointHandover? Handover { get; }

    public void Say(WorkerId speaker, string line)
    {
        // The log tells.
    }

    public void RoundEnded(WorkerId speaker, RoundResult round) => worker.Reached(round.Round);

    public void RoundProgress(WorkerId speaker, int round, int present, int counted, int expected)
    {
        // Too fine.
    }

    public void JobEnded(WorkerId speaker, JobEnd end)
    {
        // The runner's end says so.
    }

    /// <summary>Gets the last checkpoint through, within a bound.</summary>
    /// <param name="isDone">False where the run was stopped: then somebody waits for the stop.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task FinishAsync(bool isDone, CancellationToken cancellationToken)
    {
        await handing.DisposeAsync();
        if (Handover is not null)
        {
            await Handover.FinishAsync(isDone ? LastWord : PartingWord, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await handing.DisposeAsync();
        if (notices is not null)
        {
            await notices.DisposeAsync();
        }

        if (events is not null)
        {
            await events.DisposeAsync();
        }
    }

    [LoggerMessage(LogLevel.Error, "sending checkpoints to the controller has failed and starts again: {Cause}")]
    private static partial void LogHandoverFailed(ILogger logger, string cause);
}
