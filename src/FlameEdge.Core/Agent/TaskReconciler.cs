using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>Applies an agent's tasks: checks their sender, and keeps each listed job running.</summary>
/// <remarks>Storing a task may wait for a full disk. The folders that later tasks remove are deleted meanwhile.</remarks>
internal sealed partial class TaskReconciler(AgentCore core, AgentMemory memory)
{
    private static readonly TimeSpan s_publishTimeout = TimeSpan.FromSeconds(5);
    private readonly Dictionary<JobKey, AgentJob> _jobs = [];
    private readonly Dictionary<JobId, (AgentJob Job, Task Over)> _ending = [];
    private readonly Lock _gate = new();
    private readonly ILogger _logger = core.Setup.Loggers.CreateLogger<TaskReconciler>();
    private readonly Signal _arrivals = new();
    private volatile AcceptedTask? _newest;

    // The jobs that had a folder before the first task. Some may have ended or moved while the agent was stopped.
    private List<JobId>? _formerJobs;

    /// <summary>Called when the applied task has arrived again.</summary>
    public Action? Repeated { get; init; }

    /// <summary>The revision of the last applied task; 0 if none was applied in this session.</summary>
    public long Revision { get; private set; }

    /// <summary>The controller of the current task; null if no task has arrived in this session.</summary>
    public AgentId? Controller { get; private set; }

    /// <summary>The remedy if the current task has another protocol number; otherwise null. Its workers then wait.</summary>
    public string? Mismatch { get; private set; }

    /// <summary>The jobs of the current task.</summary>
    public IReadOnlyList<AgentJob> Jobs
    {
        get
        {
            lock (_gate)
            {
                return [.. _jobs.Values];
            }
        }
    }

    /// <summary>The status of all workers, including those that are stopping and have not finished their current step.</summary>
    public IReadOnlyList<WorkReport> Reports
    {
        get
        {
            lock (_gate)
            {
                return [.. _jobs.Values.Concat(_ending.Values.Select(ended => ended.Job)).SelectMany(job => job.Reports)];
            }
        }
    }

    /// <summary>Accepts a task in place of one that still waits. Receiving the same task again changes nothing.</summary>
    public async Task TakeAsync(Bulletin notice, CancellationToken cancellationToken)
    {
        if (notice.Json.IsEmpty)
        {
            return; // The broker has lost the task. The controller publishes it again.
        }

        var task = FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentTask);
        if (task is null || TaskChecks.Fault(task) is not null)
        {
            await RefuseAsync($"this is not a task: {(task is null ? "it cannot be read" : TaskChecks.Fault(task))}", cancellationToken);
            return;
        }

        if (Accept(task, notice.Signature) is { } refusal)
        {
            await RefuseAsync(refusal, cancellationToken);
            return;
        }

        core.Kept.DeleteNamed();
        _arrivals.Send();
    }

    /// <summary>Stores and applies the newest accepted task, until cancelled.</summary>
    /// <param name="changing">The lock for changes of the agent's stored values.</param>
    public async Task RunAsync(AsyncLock changing, CancellationToken cancellationToken)
    {
        AcceptedTask? applied = null;
        while (true)
        {
            var arrival = _arrivals.Next;
            if (_newest is { } newest && !ReferenceEquals(newest, applied))
            {
                using var held = await changing.EnterAsync(cancellationToken);
                await ApplyAsync(newest, cancellationToken);
                if (applied?.Task.Epoch == newest.Task.Epoch && applied.Task.Revision == newest.Task.Revision)
                {
                    Repeated?.Invoke();
                }

                applied = newest;
            }

            await arrival.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Makes every job check its gates and limits again.</summary>
    public void Recheck()
    {
        foreach (var job in Jobs)
        {
            job.Recheck();
        }
    }

    /// <summary>Stops all jobs; they go on after the next start.</summary>
    public Task StopAsync()
    {
        lock (_gate)
        {
            return Task.WhenAll([
                .. _jobs.Values.Select(job => job.DisposeAsync().AsTask()),
                .. _ending.Values.Select(ended => ended.Over),
            ]);
        }
    }

    // Returns why the task is refused. A deleted job stops at once, because its folder may be what fills the disk.
    private string? Accept(AgentTask task, NoticeSignature? signature)
    {
        lock (_gate)
        {
            var last = _newest?.AddTo(memory.Known) ?? memory.Known;
            if (RefusalOf(task, signature, last) is { } refusal)
            {
                return refusal;
            }

            _formerJobs ??= [.. core.Kept.SetAside.Select(static key => key.Job).Distinct()];
            core.Kept.NoteRemovals(task);
            End(core.Kept.IsNamed);
            _newest = new(task, signature?.Signer is null ? last.SignedTask : signature.Hash);
            return null;
        }
    }

    private async Task ApplyAsync(AcceptedTask accepted, CancellationToken cancellationToken)
    {
        if (accepted.AddTo(memory.Known) is var obeyed && obeyed != memory.Known)
        {
            await memory.KeepAsync(obeyed, cancellationToken);
        }

        var task = accepted.Task;
        var left = Controller is null ? _formerJobs ?? [] : [];
        await core.Kept.FollowAsync(task, cancellationToken);
        NoteMismatch(task);
        Act(task);
        await core.Kept.TidyAsync(cancellationToken);
        Controller = new(task.Controller);
        if (Mismatch is null && core.Setup.Models is { } models)
        {
            models.Withdrawn = task.Withdrawn;
            models.Refusals = task.RefusedModels;
            models.GivenUp = task.GivenUp;
            models.CurrentOfTrials = task.CurrentModels;
            models.Offer(task.Models ?? new Dictionary<string, string>(StringComparer.Ordinal));
        }

        var isRepeated = Revision == task.Revision;
        Revision = task.Revision;
        core.TaskWasRead();
        core.Changed();
        if (isRepeated)
        {
            Recheck(); // Workers that have lost the broker wait for this task.
        }

        foreach (var job in left.Except(Jobs.Select(static job => job.Key.Job)))
        {
            await core.ClearNoticesOfAsync(job);
        }
    }

    private string? RefusalOf(AgentTask task, NoticeSignature? signature, RememberedAgent last)
    {
        var senders = core.Setup.Senders();
        if (!senders.MayControl(task.Controller))
        {
            return $"the gateway's policy does not allow the controller '{task.Controller}'";
        }

        if (senders.SignatureFault(signature, task.Controller) is { } fault && (signature is null || signature.Hash != last.SignedTask))
        {
            return fault;
        }

        // The epoch of a controller that is no longer allowed is ignored. Removing its name from the list thus repairs the fleet.
        var known = last is { Controller: { } former } && !senders.MayControl(former) ? new() : last;
        return task.Epoch < known.Epoch
                ? $"{task.Controller} sent epoch {task.Epoch}, but the agent follows {known.Controller} with epoch {known.Epoch}"
            : task.Epoch == known.Epoch && known.Controller is { } obeyed && obeyed != task.Controller
                ? $"{task.Controller} sent epoch {task.Epoch}, which belongs to {obeyed}"
            : task.Epoch == known.Epoch && task.Revision < known.Revision ? $"revision {task.Revision} is older than {known.Revision}"
            : core.Setup.Refuses(task);
    }

    // A controller sends no task to an older agent without jobs. So the task that such an agent finds after its upgrade may be old.
    private void NoteMismatch(AgentTask task)
    {
        var mismatch =
            task.Protocol == Protocol.Number
                ? null
                : $"upgrade {Protocol.OlderOf("the controller", task.Protocol, core.Agent.Value)}: the last task has protocol {task.Protocol}, "
                    + $"and this agent has {Protocol.Number}. Monitors go on, and jobs wait";
        if (mismatch is not null && mismatch != Mismatch)
        {
            LogMismatch(mismatch);
        }

        Mismatch = mismatch;
    }

    private void Act(AgentTask task)
    {
        var controller = new AgentId(task.Controller);
        var listed = task.Jobs.ToDictionary(job => new JobKey(new(job.Job), job.Generation));
        lock (_gate)
        {
            End(key => !listed.ContainsKey(key));

            // A later task may have deleted a job while this one waited for the disk.
            foreach (var (key, wanted) in listed.Where(job => !core.Kept.IsNamed(job.Key)))
            {
                if (_jobs.TryGetValue(key, out var job))
                {
                    job.Set(new(wanted, controller, Mismatch));
                }
                else
                {
                    _jobs[key] = new AgentJob(core, key, new(wanted, controller, Mismatch), OverOf(key.Job));
                    core.Kept.Open(_jobs[key]);
                }
            }
        }
    }

    // The caller holds the lock.
    private void End(Func<JobKey, bool> isOver)
    {
        foreach (var job in _jobs.Values.Where(job => isOver(job.Key)).ToList())
        {
            _jobs.Remove(job.Key);
            _ending[job.Key.Job] = (job, EndAsync(job, OverOf(job.Key.Job)));
        }
    }

    private Task OverOf(JobId job) => _ending.TryGetValue(job, out var former) ? former.Over : Task.CompletedTask;

    // Runs in the background, so a worker with a long step delays only its own job's next submission.
    private async Task EndAsync(AgentJob job, Task before)
    {
        await Task.Yield();
        try
        {
            await Task.WhenAll(before, job.EndAsync());
            core.Kept.Close(job);
            core.Kept.DeleteNamed();
            await core.Kept.TidyAsync(CancellationToken.None);
        }
        catch (Exception error)
        {
            LogNotStopped(job.Key.Job.Value, error);
        }

        await core.Memory.GiveBackAsync(); // Releases the memory of the job's store and content.
        lock (_gate)
        {
            if (_ending.TryGetValue(job.Key.Job, out var last) && last.Job == job)
            {
                _ending.Remove(job.Key.Job);
            }
        }

        core.Changed();
    }

    private async Task RefuseAsync(string why, CancellationToken cancellationToken)
    {
        LogRefused(why);
        await core.PublishEventAsync(
            BulletinTopic.OfFleet(core.Agent, BulletinKind.Event),
            new AgentEvent
            {
                Event = "refused",
                Level = "warning",
                Text = NoticeSize.Short($"task refused: {why}"),
            },
            s_publishTimeout,
            cancellationToken
        );
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Remedy}")]
    private partial void LogMismatch(string remedy);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A task is refused: {Why}")]
    private partial void LogRefused(string why);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Stopping job {Job} has failed; its folder stays at least until the agent's next start"
    )]
    private partial void LogNotStopped(string job, Exception error);

    private sealed record AcceptedTask(AgentTask Task, string? SignedTask)
    {
        public RememberedAgent AddTo(RememberedAgent known) =>
            known with
            {
                Epoch = Task.Epoch,
                Controller = Task.Controller,
                Revision = Task.Revision,
                SignedTask = SignedTask,
            };
    }
}
