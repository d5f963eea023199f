using FlameEdge.Collaborative.Results;
using FlameEdge.Hosting;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// The observers of one run of a worker: its log and, for a top aggregator, notices, results and the checkpoint handover.
/// </summary>
internal sealed partial class RunWatch : IJobObserver, ISiteResults, IAsyncDisposable
{
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_restartAfter = TimeSpan.FromSeconds(10);
    private readonly AgentWorker _worker;
    private readonly JobNotices? _notices;
    private readonly JobEvents? _events;
    private readonly IJobObserver? _personal;
    private readonly Func<ISiteResults?> _siteResults;
    private readonly TaskGroup _handing;

    public RunWatch(AgentCore core, AgentJob job, AgentWorker worker, JobPlan plan, IStateStore state, WorkerLog log)
    {
        _worker = worker;
        _siteResults = () => plan.Find(worker.Id) is { } site ? core.Setup.PersonalResultsOf(plan, site) as ISiteResults : null;
        List<IJobObserver> all = [this, log];
        if (plan.Find(worker.Id) is { } own && plan.IsTop(own))
        {
            Handover = new CheckpointHandover(state, worker.Id, job.OfferCheckpointAsync, core.Setup.Time);
            _notices = new JobNotices(core.Setup.Bulletin, plan, core.Agent, announcesSpec: false);
            all.AddRange([_notices, Handover]);
            if (core.Setup.ResultsOf(plan, own) is { } results)
            {
                all.Add(results);
            }
        }
        else if (plan.Find(worker.Id) is { Dataset: not null } trainer && plan.Job.Personal is not null)
        {
            _personal = core.Setup.PersonalResultsOf(plan, trainer);
        }

        if (plan.Find(worker.Id) is { } publisher && JobEvents.AreToldBy(plan, publisher))
        {
            _events = new JobEvents(core.Setup.Bulletin, plan.Job.Name, publisher, core.Agent);
            all.Add(_events);
        }

        Observer = new ObserverGroup(all);
        var logger = log.CreateLogger(typeof(CheckpointHandover).FullName!);
        _handing = new(error => LogHandoverFailed(logger, error.Message));
        if (Handover is not null)
        {
            _handing.StartAndRestart(s_restartAfter, core.Setup.Time, Handover.RunAsync);
        }
    }

    /// <summary>The observer to pass to the runner.</summary>
    public IJobObserver Observer { get; }

    /// <summary>Sends checkpoints to the controller; null unless the worker is a top aggregator.</summary>
    public CheckpointHandover? Handover { get; }

    /// <summary>The place and the score of a site's model, for the worker's last report; null for other workers.</summary>
    public string? Outcome { get; private set; }

    /// <summary>True if own loops gave no finite loss. Only their scoring may be wrong, so the controller gets the weights.</summary>
    public bool KeepsFailedModel { get; private set; }

    public void Say(WorkerId speaker, string line)
    {
        // The worker's log handles lines.
    }

    public void RoundEnded(WorkerId speaker, RoundResult round) => _worker.Reached(round.Round);

    public void RoundProgress(WorkerId speaker, int round, int present, int counted, int expected)
    {
        // Progress changes too often to be reported.
    }

    public void PersonalModelEnded(WorkerId worker, PersonalModel end) => _personal?.PersonalModelEnded(worker, end);

    public string? Store(WorkerId worker, SiteResult result)
    {
        var place = _siteResults()?.Store(worker, result);
        Outcome = place is not null && result.Summary.Score is { } score ? $"{place}; {score.Line()}" : place;
        return place;
    }

    public void JobEnded(WorkerId speaker, JobEnd end) => KeepsFailedModel = end.Rounds is [.., { NonFiniteRows: > 0 }];

    /// <summary>Offers the last checkpoint of a worker that is held or leaves. The time is short, because a move waits for it.</summary>
    public async Task StopAsync(TimeProvider time)
    {
        await _handing.DisposeAsync();
        if (Handover is { } handover)
        {
            await Deadline.TryAsync(s_stopTimeout, time, token => handover.FinishAsync(static () => { }, token), CancellationToken.None);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _handing.DisposeAsync();
        if (_notices is not null)
        {
            await _notices.DisposeAsync();
        }

        if (_events is not null)
        {
            await _events.DisposeAsync();
        }
    }

    [LoggerMessage(LogLevel.Error, "sending checkpoints to the controller has failed and starts again: {Cause}")]
    private static partial void LogHandoverFailed(ILogger logger, string cause);
}
