using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Federated.Exchange;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// One worker in an agent's task. It starts, pauses and restarts as its limits allow, and never runs again after it has ended.
/// </summary>
internal sealed partial class AgentWorker : IAsyncDisposable
{
    private const string Ended = "ended";
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_prompt = TimeSpan.FromSeconds(5);

    // A worker that exceeds the memory limit this often, each time soon after its start, does not fit. More restarts would only keep the
    // gateway busy.
    private const int MaxOverruns = 3;
    private static readonly TimeSpan s_soon = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_diskPause = TimeSpan.FromSeconds(5);
    private readonly AgentCore _core;
    private readonly AgentJob _job;
    private readonly WorkJudge _judge;
    private readonly IStateStore _state;
    private readonly ILogger _logger;
    private readonly WorkerOutages _outages;
    private readonly WorkerDeaths _deaths;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Signal _pulse = new();
    private readonly Task _running;
    private volatile WorkOrder _order;
    private volatile WorkReport _report;
    private volatile CheckpointHandover? _handover;
    private DataFaults? _faults;
    private EndedWork? _ended;
    private int _overruns;
    private (long? Bytes, int Folders) _triedLack;

    public AgentWorker(AgentCore core, AgentJob job, IStateStore state, WorkerId id, int attempt, WorkOrder order)
    {
        _core = core;
        _job = job;
        _state = state;
        _order = order;
        Id = id;
        Attempt = attempt;
        _judge = new WorkJudge(core, id, () => job.LeaseOf(id));
        _logger = core.Setup.Loggers.CreateLogger<AgentWorker>();
        _outages = new WorkerOutages(core.Setup.Time);
        _deaths = new(state, id, core.Setup.Boot);
        _report = new WorkReport
        {
            Job = job.Key.Job.Value,
            Generation = job.Key.Generation,
            Worker = id.Value,
            Attempt = attempt,
            Phase = WorkPhase.Starting,
        };
        _running = RunAsync();
    }

    public WorkerId Id { get; }

    /// <summary>The number of this placement of the worker.</summary>
    public int Attempt { get; }

    /// <summary>The worker's current status.</summary>
    public WorkReport Report => _report;

    /// <summary>Sends the worker's checkpoints to the controller; null if it has none to send.</summary>
    public CheckpointHandover? Handover => _handover;

    private bool IsPaused => _order.Desired == DesiredWork.Pause;

    /// <summary>Applies a new order.</summary>
    public void Set(WorkOrder latest)
    {
        if (latest != _order)
        {
            _order = latest;
            _pulse.Send();
        }
    }

    /// <summary>Makes the worker check its gates and limits again.</summary>
    public void Recheck() => _pulse.Send();

    /// <summary>Stops the worker and keeps its state.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
    }

    private async Task RunAsync()
    {
        await Task.Yield();
        try
        {
            _ended = await EndedBeforeAsync();
            await _deaths.LoadAsync(_stopping.Token);
            if (_deaths.Refusal(_order)?.Reason is { } refusal)
            {
                LogWaits(Id.Value, refusal);
            }

            while (_ended is null)
            {
                _stopping.Token.ThrowIfCancellationRequested();
                var changed = _pulse.Next;
                if (_core.Start(_job.Key.Job, Id, () => _deaths.Refusal(_order) ?? _judge.Judge(_order)) is { } hold)
                {
                    await ReportHoldAsync(hold);
                    await (hold.IsOfMemory ? _core.Memory.MakeRoomAgainAsync() : Task.CompletedTask);
                    await MakeRoomAsync(hold);
                    await Signal.AnyAsync(s_checkInterval, _core.Setup.Time, _stopping.Token, changed);
                }
                else
                {
                    await RunAndGiveBackAsync();
                }
            }

            await ReportEndAsync(_ended);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The worker was stopped. It continues when it is started again.
        }
        catch (Exception exception)
        {
            // One worker's failure must not stop the rest of the agent.
            LogFailed(Id.Value, LocalTextOf(exception));
            SetReport(WorkPhase.Failed, ReasonOf(exception));
        }
    }

    // A top worker reports "paused" together with its last checkpoint. The controller fetches that, however long it takes.
    private async Task ReportHoldAsync(WorkHeld hold)
    {
        if (hold.Phase == WorkPhase.Paused && _report.Phase == WorkPhase.Paused)
        {
            return;
        }

        if (hold.Phase != WorkPhase.Paused)
        {
            _handover = null;
            SetReport(hold.Phase, hold.Reason);
        }
        else if (_order.Plan is { } plan && plan.Find(Id) is { } own && plan.IsTop(own))
        {
            var handover = _handover ??= new(_state, Id, _job.OfferCheckpointAsync, _core.Setup.Time);
            var last = await handover.LastAsync(_stopping.Token);
            SetReport(_report with { Phase = WorkPhase.Paused, Reason = null, Checkpoint = last });
        }
        else if (_order is { Plan: null, IsRefused: false } order && await new Checkpoints(_state, Id).AnyAsync(_stopping.Token))
        {
            // Only the job's text tells whether the checkpoint is that of a top worker.
            SetReport(WorkPhase.Starting, order.Trouble);
        }
        else
        {
            SetReport(WorkPhase.Paused, null);
        }
    }

    // "Done" means that the controller has the model. A restored controller may lack it again, so the handover stays.
    private async Task ReportEndAsync(EndedWork ended)
    {
        CheckpointNote? last = null;
        if (ended.HasModel)
        {
            var handover = _handover ??= new(_state, Id, _job.OfferCheckpointAsync, _core.Setup.Time);
            last = await handover.FinishAsync(
                () => SetReport(WorkPhase.Running, "its last model waits for the controller"),
                _stopping.Token
            );
        }

        SetReport(_report with { Phase = ended.Phase, Reason = ended.Reason, Round = ended.Round, Checkpoint = last });
    }

    // The worker counts as running until its memory is given back, so the next worker is judged by the real usage. This is a separate
    // method because RunOnceAsync refers to the model until it has returned.
    private async Task RunAndGiveBackAsync()
    {
        var before = _overruns;
        var start = _core.Setup.Time.GetTimestamp();
        try
        {
            await RunOnceAsync();
            if (_overruns == before || _core.Setup.Time.GetElapsedTime(start) > s_soon)
            {
                _overruns = 0;
            }

            if (_ended is not null || _overruns < MaxOverruns)
            {
                return;
            }

            await EndAsync(
                WorkPhase.Failed,
                $"{_report.Reason}; it was stopped {_overruns} times for that. Make its model, batch or data smaller, or raise limits.memoryBytes"
            );
        }
        finally
        {
            await _core.Memory.GiveBackAsync();
            _core.Stopped(_job.Key.Job, Id);
        }
    }

    private async Task RunOnceAsync()
    {
        var started = _order;
        var plan = started.Plan!; // The judge has checked that there is a plan.
        IReadOnlyList<IChannelBackend> backends = [];
        try
        {
            SetReport(WorkPhase.Starting, null);
            _handover = null;
            backends = _core.Setup.OpenBackends();
            await TakeCheckpointAsync(started);
            var start = await StartOfAsync(started, plan);
            await (ReportsLearning(plan) ? _deaths.BeginAsync(started) : Task.CompletedTask);
            await using var log = new WorkerLog(_core, _job.Key.Job, Id, _job.Warnings);
            await using var watch = new RunWatch(_core, _job, this, plan, _state, log);
            _handover = watch.Handover;
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token);
            using var ofCode = new CodeDatasets(_core.Setup.Loops.StateFolder, _core.Setup.Time);
            var runner = new JobRunner(SetupOf(plan, started, backends, log, watch, ofCode) with { Start = start });
            SetReport(WorkPhase.Running, null);
            var run = ReadingBudget.Within(_core.Facts.Birth.Limits.MemoryBytes, () => runner.RunAsync(stop.Token), stop.Token);
            await GuardAsync(run, runner, plan, stop);
            await OutcomeAsync(run, watch, stop.Token);
        }
        catch (ChannelException exception) when (exception.IsTemporary)
        {
            await WaitForBrokerAsync(exception.Message);
        }
        catch (ChannelException exception)
            when (_handover is null
                && !exception.IsLasting
                && exception.Fault is ChannelFault.TimedOut or ChannelFault.PeerLeft or ChannelFault.Refused
                && (started.Checkpoint ?? started.Start) is not null
                && _report.Phase == WorkPhase.Starting
            )
        {
            // Without its checkpoint or model, the worker would start from the beginning. So wait for the controller to return.
            SetReport(WorkPhase.Starting, $"waiting for its {(started.Checkpoint is null ? "model" : "checkpoint")}: {exception.Message}");
            await Signal.AnyAsync(s_checkInterval, _core.Setup.Time, _stopping.Token);
        }
        catch (StateException exception) when (MayWaitForDisk(plan))
        {
            // The worker's data exist only here, so it waits until the disk has room.
            if (_outages.IsFirstDiskFault)
            {
                LogWaits(Id.Value, exception.Message);
            }

            SetReport(WorkPhase.Waiting, exception.Message);
            await Signal.AnyAsync(s_diskPause, _core.Setup.Time, _stopping.Token);
        }
        finally
        {
            NoteAlone(null);
            await _deaths.EndAsync();
            _handover = _ended is { HasModel: true } || (_ended is null && IsPaused) ? _handover : null;
            foreach (var backend in backends)
            {
                await backend.DisposeAsync();
            }
        }
    }

    private async Task WaitForBrokerAsync(string refusal)
    {
        var pause = _outages.NextBrokerPause();
        if (pause == WorkerOutages.FirstBrokerPause)
        {
            LogWaits(Id.Value, refusal);
        }

        var changed = _pulse.Next;
        SetReport(WorkPhase.Waiting, refusal);
        await Signal.AnyAsync(pause, _core.Setup.Time, _stopping.Token, changed);
        _outages.NoteBrokerPause(pause);
    }

    // A worker without data of its own is moved to another agent when it has failed.
    private bool MayWaitForDisk(JobPlan plan)
    {
        var isRecent = _outages.NoteDiskFault();
        return !_stopping.IsCancellationRequested && (plan.Find(Id)?.Dataset is not null || isRecent);
    }

    // Stops the run when it may not continue, and passes new placements to it.
    private async Task GuardAsync(Task run, JobRunner runner, JobPlan plan, CancellationTokenSource stop)
    {
        var lonely = new LonelyChannels(_core.Setup.Time);
        while (!run.IsCompleted)
        {
            var changed = _pulse.Next;
            if (await HoldAsync() is { } hold)
            {
                _overruns += hold.IsOfMemory ? 1 : 0;
                await StopAsync(run, hold, stop);
                return;
            }

            NoteAlone(lonely.Among(runner.Channels));
            if (_order.Plan is { } latest && latest != plan)
            {
                plan = latest;
                await runner.PlaceAsync(latest, stop.Token);
            }

            await Signal.AnyAsync(
                _judge.Left < s_checkInterval ? _judge.Left.Value : s_checkInterval,
                _core.Setup.Time,
                _stopping.Token,
                run,
                changed
            );
            if (_stopping.IsCancellationRequested)
            {
                await StopAsync(run, null, stop);
                return;
            }
        }
    }

    // Uncollected garbage and folders that are set aside go before a worker is stopped.
    private async Task<WorkHeld?> HoldAsync()
    {
        var hold = _judge.Judge(_order);
        if (hold is null or { IsOfMemory: false, Storage: null })
        {
            return hold;
        }

        await (hold.IsOfMemory ? _core.Memory.MakeRoomAsync() : MakeRoomAsync(hold));
        return _judge.Judge(_order);
    }

    // Measuring folders takes time, so each lack is tried once.
    private Task MakeRoomAsync(WorkHeld hold)
    {
        var lack = (hold.Storage?.Bytes, _core.Kept.SetAside.Count);
        var isNew = hold.Storage is not null && lack != _triedLack;
        _triedLack = lack;
        return isNew ? _core.Kept.MakeRoomAsync(() => _judge.Judge(_order), _stopping.Token).IgnoreCancellationAsync() : Task.CompletedTask;
    }

    // An engine finishes its current step first, however long that takes. The worker's status shows this.
    private async Task StopAsync(Task run, WorkHeld? hold, CancellationTokenSource stop)
    {
        await stop.CancelAsync();

        // The controller would take a pause without a checkpoint to mean that there is none.
        hold = hold?.Phase == WorkPhase.Paused && _handover is not null ? null : hold;
        if (await Task.WhenAny(run, Task.Delay(s_prompt, _core.Setup.Time, CancellationToken.None)) != run)
        {
            LogSlow(Id.Value, s_prompt.TotalSeconds);
            SetReport(hold?.Phase ?? _report.Phase, $"{hold?.Reason ?? "stops"}; its current step has not ended yet");
            await Task.WhenAny(run);
        }

        if (hold is not null)
        {
            SetReport(hold.Phase, hold.Reason);
        }
    }

    private async Task OutcomeAsync(Task run, RunWatch watch, CancellationToken cancellationToken)
    {
        try
        {
            await run;
            await EndAsync(WorkPhase.Done, watch.Outcome);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await (IsPaused && !_stopping.IsCancellationRequested ? Task.CompletedTask : watch.StopAsync(_core.Setup.Time));
        }
        catch (QuorumMissingException exception)
        {
            LogWaits(Id.Value, exception.Message);
        }
        catch (Exception exception) when (exception is not (StateException or ChannelException { IsTemporary: true }))
        {
            LogFailed(Id.Value, LocalTextOf(exception));
            await EndAsync(WorkPhase.Failed, ReasonOf(exception), watch.KeepsFailedModel);
        }
    }

    private JobSetup SetupOf(
        JobPlan plan,
        WorkOrder started,
        IReadOnlyList<IChannelBackend> backends,
        WorkerLog log,
        RunWatch watch,
        CodeDatasets ofCode
    )
    {
        var data = started.Data!; // The data are set together with the plan, so they are not null.
        var readable = Readable(plan, data);
        var shared = _faults = new DataFaults(data, readable.Job.Model?.Path, _logger);
        var floor = _core.Setup.Floor;
        return new JobSetup
        {
            Plan = readable,
            Workers = [Id],
            Roles = _core.Setup.Roles,
            Engines = _core.Setup.Engines,
            LoadAsync = (spec, token) =>
                shared.GuardAsync(() => ofCode.LoadAsync(data.Resolve(spec) with { Floor = floor }, _core.Setup.LoadAsync, token)),
            Datasets = _core.Setup.Datasets is { } datasets
                ? new DeviceDatasets(datasets, ofCode, data, shared, _job.Warnings)
                {
                    Lacks = LacksData,
                    Floor = floor,
                    IsSite = ProgramOf(plan) == Programs.Site,
                    Copies = (started.Series, plan.Find(Id)?.Dataset) is ({ } series, { } dataset)
                        ? new(_core.Setup.State, new(_job.Key.Job, series), dataset, started.Copies)
                        : null,
                }
                : null,
            Floor = floor,
            Lacks = Lacks,
            LearnedAsync = LearnedAsync,
            Knows = known => SetReport(_report with { Known = known }),
            State = _state,
            Lasting = LastingOf(plan, data),
            Route = MessageRoute.OfFleet,
            Loops = _core.Setup.Loops.For(_job.Key, Id, data),
            LocalLog = (_, line) => LogLocally(Id.Value, line),
            Backends = backends.ToDictionary(backend => backend.Name, StringComparer.Ordinal),
            Observer = watch.Observer,
            Compute = _core.Compute,
            IncarnationFloor = (long)Attempt << 32,
            HasFormerTensors = started.HasFormerTensors,
            Time = _core.Setup.Time,
            Loggers = log,
        };
    }

    private string? ProgramOf(JobPlan plan) => plan.Job.Graph.Roles.FirstOrDefault(role => role.Name == plan.Find(Id)?.Role)?.Program;

    private LastingState? LastingOf(JobPlan plan, DataAccess data) =>
        plan.Find(Id)?.Dataset is { } id && plan.Job.Datasets.TryGetValue(id, out var dataset)
            ? new(_core.Setup.State, _job.Key.Job.Value, data.OwnOf(dataset).Value, _core.LastingGate)
            : null;

    // Other workers report no round or batch, so any three deaths of their agent would count against them.
    private bool ReportsLearning(JobPlan plan) =>
        plan.Find(Id) is { } own
        && (own.Dataset is not null || plan.IsTop(own))
        && !_core.Setup.Roles.IsOwn(plan.Job.Graph.Roles.First(role => role.Name == own.Role).Program);

    private async Task LearnedAsync(CancellationToken cancellationToken)
    {
        if (!_deaths.HasLearned)
        {
            await _core.Kept.NoteLearnedAsync(_job.Key, cancellationToken);
            await _deaths.NoteLearnedAsync();
        }
    }

    private void Lacks(string? need)
    {
        if (_report.Phase == WorkPhase.Running)
        {
            SetReport(WorkPhase.Running, need);
        }
    }

    private void NoteAlone(IReadOnlyList<string>? channels)
    {
        if (!ReferenceEquals(channels, _report.Alone))
        {
            SetReport(_report with { Alone = channels });
        }
    }

    private void LacksData(string? need) => Lacks(need is null ? null : $"{_core.Agent} {need}");

    // Before the worker has read its data, no error message can quote them.
    private string ReasonOf(Exception exception) => _faults?.ReasonOf(exception) ?? exception.Message;

    // The type and the stack are part of the text, because not every logger prints exceptions.
    private static string LocalTextOf(Exception exception) =>
        exception switch
        {
            UserCodeException { InnerException: { } inner } own => $"{own.WithDetail().Message} {inner}",
            UserCodeException own => own.WithDetail().Message,
            FlameEdgeException => exception.Message,
            _ => exception.ToString(),
        };

    // The plan with its file paths resolved for this agent.
    private static JobPlan Readable(JobPlan plan, DataAccess data)
    {
        var job = plan.Job;
        if (job.Model is { Path: { } path } model)
        {
            job = job with { Model = model with { Path = data.Resolve(path), Folder = data.Folder } };
        }

        if (job.Canoe is { Stream: { } stream } canoe)
        {
            job = job with
            {
                Canoe = canoe with
                {
                    Stream = data.Resolve(stream),
                    StreamData = canoe.StreamData is { } folder ? data.Resolve(folder) : null,
                    Folder = data.Folder,
                },
            };
        }

        return job == plan.Job ? plan : new JobPlan(job, plan.Workers);
    }

    private async Task TakeCheckpointAsync(WorkOrder started)
    {
        if (started.Checkpoint is not { } hash)
        {
            return;
        }

        var content = await _job.FetchAsync(hash, _stopping.Token);
        await RunSnapshot.PutAsync(_state, Id, content, _stopping.Token);
    }

    // Only the top aggregator starts from the last run's model, and only before its own first round.
    private async Task<IStartModel?> StartOfAsync(WorkOrder started, JobPlan plan)
    {
        if (!plan.Job.Method.ContinuesLastRun)
        {
            return null;
        }

        if (
            started.Start is not { } hash
            || plan.Find(Id) is not { } own
            || !plan.IsTop(own)
            || await new Checkpoints(_state, Id).AnyAsync(_stopping.Token)
        )
        {
            return null;
        }

        try
        {
            return new StartModel(await _job.FetchAsync(hash, _stopping.Token));
        }
        catch (PayloadException exception)
        {
            LogSeed(Id.Value, exception.Message);
            return new UnusableStart(exception.Message);
        }
    }

    private async Task<EndedWork?> EndedBeforeAsync() =>
        await _state.ReadAsync(Ended, Id.Value, _stopping.Token) is { } json
        && System.Text.Json.JsonSerializer.Deserialize(json, MemoryJson.Default.EndedWork) is { } ended
        && ended.Attempt == Attempt
            ? ended
            : null;

    private async Task EndAsync(WorkPhase phase, string? reason, bool keepsModel = false)
    {
        var ended = new EndedWork(Attempt, phase, NoticeSize.Short(reason), _report.Round)
        {
            HasModel = (phase == WorkPhase.Done || keepsModel) && _handover is not null,
        };
        await _state.CommitAsync(
            [
                new StateChange(
                    Ended,
                    Id.Value,
                    System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(ended, MemoryJson.Default.EndedWork),
                    IsManifest: true
                ),
            ],
            CancellationToken.None
        );
        _ended = ended;
    }

    /// <summary>
    /// Records the worker's last round. It is published once a second, because a fast job ends ten rounds a second and each notice costs
    /// traffic.
    /// </summary>
    internal void Reached(int round)
    {
        _report = _report with { Round = round };
        _core.HasNewRounds = true;
    }

    private void SetReport(WorkPhase phase, string? reason) =>
        SetReport(_report with { Phase = phase, Reason = NoticeSize.Short(reason), Checkpoint = null });

    private void SetReport(WorkReport latest)
    {
        if (latest != _report)
        {
            _report = latest;
            _core.Changed();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Worker {Worker} was asked to stop {Seconds} s ago and has not ended its current step yet"
    )]
    private partial void LogSlow(string worker, double seconds);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker}: {Cause}")]
    private partial void LogWaits(string worker, string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Worker} starts from the seed, because the model of the last run cannot be read: {Cause}"
    )]
    private partial void LogSeed(string worker, string cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker}: {Line}")]
    private partial void LogLocally(string worker, string line);

    [LoggerMessage(Level = LogLevel.Error, Message = "Worker {Worker} failed: {Cause}")]
    private partial void LogFailed(string worker, string cause);
}
