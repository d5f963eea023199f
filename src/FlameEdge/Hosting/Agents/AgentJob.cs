using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting.Agents;

/// <summary>A job in an agent's task: its text fetched, its workers as they are listed, and a folder that goes when the job goes.</summary>
internal sealed partial class AgentJob : IAsyncDisposable
{
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(3);
    private readonly AgentCore _core;
    private readonly ILogger _logger;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Signal _pulse = new();
    private readonly Lock _gate = new();
    private readonly Dictionary<string, AgentWorker> _workers = new(StringComparer.Ordinal);
    private readonly Task _running;
    private volatile Wish _wish;
    private CancellationTokenSource _fetching = new();
    private volatile JobContent? _content;
    private IStateStore? _state;
    private string? _read;
    private bool _isTopElsewhere;

    // Until a document says otherwise: before this agent started, the aggregator may have been here.
    private bool _hasTop = true;
    private WorkOrder _known = new() { Desired = DesiredWork.Run, Trouble = "fetching the job's text" };

    /// <param name="core">The agent.</param>
    /// <param name="key">Which submission of which job.</param>
    /// <param name="job">What the task says of it.</param>
    /// <param name="controller">Whose task it is.</param>
    /// <param name="before">Must be over before anything begins: a former submission has the same places on the channels.</param>
    public AgentJob(AgentCore core, JobKey key, TaskJob job, AgentId controller, Task before)
    {
        _core = core;
        Key = key;
        _wish = new Wish(job, controller);
        _logger = core.Setup.Loggers.CreateLogger<AgentJob>();
        _running = RunAsync(before);
    }

    /// <summary>Which submission of which job.</summary>
    public JobKey Key { get; }

    /// <summary>How its workers are.</summary>
    public IReadOnlyList<WorkReport> Reports
    {
        get
        {
            lock (_gate)
            {
                return [.. _workers.Values.Select(worker => worker.Report)];
            }
        }
    }

    /// <summary>Without word from the broker, its leased workers have stopped before so long.</summary>
    public TimeSpan Lease => TimeSpan.FromSeconds(_wish.Job.LeaseSeconds);

    /// <summary>The lease of a worker as the newest task has it, acted on or not: that task is confirmed already. Null for one that is not leased.</summary>
    public TimeSpan? LeaseOf(WorkerId worker) =>
        _wish.Job is var job && job.Leased.Contains(worker.Value) ? TimeSpan.FromSeconds(job.LeaseSeconds) : null;

    /// <summary>The task says this of it now.</summary>
    public void Set(TaskJob job, AgentId controller)
    {
        lock (_gate)
        {
            if (_wish.Job.Document != job.Document || _wish.Controller != controller)
            {
                _fetching.Cancel();
                _fetching = new CancellationTokenSource();
            }

            _wish = new Wish(job, controller);
        }

        _pulse.Send();
    }

    /// <summary>Something the workers' gates or limits depend on has changed.</summary>
    public void LookAgain()
    {
        _pulse.Send();
        lock (_gate)
        {
            foreach (var worker in _workers.Values)
            {
                worker.LookAgain();
            }
        }
    }

    /// <summary>Content of the controller.</summary>
    /// <exception cref="ChannelException">It does not hand it over in time.</exception>
    public Task<byte[]> FetchAsync(string hash, CancellationToken cancellationToken) =>
        _content?.FetchAsync(hash, cancellationToken)
        ?? throw new ChannelException($"the spec channel of job '{Key.Job}' is not open yet") { Fault = ChannelFault.PeerLeft };

    /// <summary>Tells the controller of a snapshot.</summary>
    /// <exception cref="ChannelException">It is not there.</exception>
    public Task TellAsync(CheckpointNote note, CancellationToken cancellationToken) =>
        _content?.TellAsync(note, cancellationToken)
        ?? throw new ChannelException($"the spec channel of job '{Key.Job}' is not open yet") { Fault = ChannelFault.PeerLeft };

    /// <summary>Stops everything; its folder stays, and it goes on when the task is read again.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
    }

    /// <summary>Stops everything and removes the folder: the job's generation is gone from the task.</summary>
    public async Task EndAsync()
    {
        await DisposeAsync();
        _core.Setup.Folders.Delete(Key);
        if (_hasTop)
        {
            await _core.ClearNoticesOfAsync(Key.Job);
        }
    }

    private async Task RunAsync(Task before)
    {
        await Task.Yield();
        try
        {
            await Signal.AnyAsync(Timeout.InfiniteTimeSpan, _core.Setup.Time, _stopping.Token, before);
            while (!_stopping.IsCancellationRequested)
            {
                var changed = _pulse.Next;
                var isComplete = await TryStepAsync();
                await Signal.AnyAsync(isComplete ? Timeout.InfiniteTimeSpan : s_retry, _core.Setup.Time, _stopping.Token, changed);
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // Stopped.
        }
        finally
        {
            await CloseAsync();
        }
    }

    private async Task<bool> TryStepAsync()
    {
        try
        {
            return await StepAsync();
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            LogFailed(Key.Job.Value, exception);
            return false;
        }
    }

    // True if nothing is missing.
    private async Task<bool> StepAsync()
    {
        var (task, controller) = _wish;
        try
        {
            _state ??= _core.Setup.Folders.Open(Key);
            await ReadAsync(task, controller);
        }
        catch (Exception exception) when (exception is ChannelException or StateException or IOException or UnauthorizedAccessException)
        {
            LogWaits(Key.Job.Value, exception.Message);
            _known = _known with { Trouble = $"waiting for the job's text: {exception.Message}", IsRefused = false };
        }
        catch (TopologyException exception)
        {
            _read = task.Document;
            _known = _known with { Plan = null, Data = null, Trouble = exception.Message, IsRefused = true };
        }
        catch (OperationCanceledException) when (!_stopping.IsCancellationRequested)
        {
            return false; // The wish changed while its text was on the way.
        }

        if (_state is not null)
        {
            await AlignAsync(task);
            if (_read is not null && _hasTop && _isTopElsewhere)
            {
                // What it reported from here is out of date.
                await _core.ClearNoticesOfAsync(Key.Job);
            }

            if (_read is not null)
            {
                _hasTop = !_isTopElsewhere;
            }
        }

        return _state is not null && _read == task.Document;
    }

    private async Task ReadAsync(TaskJob task, AgentId controller)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, FetchToken());
        if (_content is { } open && open.Controller != controller)
        {
            _content = null;
            await open.DisposeAsync();
        }

        _content ??= await JobContent.OpenAsync(_core, Key.Job, controller, Find, Difference, TellAgain, either.Token);
        if (_read == task.Document)
        {
            return;
        }

        if (_known.Plan is null)
        {
            await AlignAsync(task); // They are shown while the text is on its way.
        }

        var (document, slice, files) = await _content.DocumentAsync(Key, task.Document, either.Token);
        var plan = JobText.Read(document, _core.Setup.DataFolder, _core.Setup.Roles.Kinds, slice);
        _known = new WorkOrder
        {
            Desired = task.Desired,
            Start = document.Start,
            Plan = plan,
            Data = new DataAccess(_core.Setup.DataFolder, () => _core.Facts, files, document.OnBoard),
        };
        _read = task.Document;
        _isTopElsewhere = plan.Top?.RunsOn != _core.Agent;
    }

    private async Task AlignAsync(TaskJob task)
    {
        List<AgentWorker> gone;
        lock (_gate)
        {
            gone = [.. _workers.Values.Where(worker => task.Workers.GetValueOrDefault(worker.Id.Value, -1) != worker.Attempt)];
        }

        foreach (var worker in gone)
        {
            // Its former placement must be over before the next begins.
            await worker.DisposeAsync();
        }

        lock (_gate)
        {
            foreach (var worker in gone)
            {
                _workers.Remove(worker.Id.Value);
            }

            foreach (var (name, attempt) in task.Workers)
            {
                var order = _known with
                {
                    Desired = task.Desired,
                    Checkpoint = task.Checkpoints?.GetValueOrDefault(name),
                    HasFormerRules = !task.HasCurrentRules,
                };
                if (_workers.TryGetValue(name, out var worker))
                {
                    worker.Set(order);
                }
                else
                {
                    _workers[name] = new AgentWorker(_core, this, _state!, new WorkerId(name), attempt, order); // not null: opened by who calls
                }
            }
        }

        _core.Changed();
    }

    private CancellationToken FetchToken()
    {
        lock (_gate)
        {
            return _fetching.Token;
        }
    }

    private ReadOnlyMemory<byte>? Find(string hash)
    {
        lock (_gate)
        {
            return _workers.Values.Select(worker => worker.Handover?.Find(hash)).FirstOrDefault(found => found is not null);
        }
    }

    private byte[]? Difference(string hash, string known)
    {
        CheckpointHandover?[] all;
        lock (_gate)
        {
            all = [.. _workers.Values.Select(worker => worker.Handover)];
        }

        return all.Select(handover => handover?.Difference(hash, known)).FirstOrDefault(found => found is not null);
    }

    private void TellAgain()
    {
        lock (_gate)
        {
            foreach (var worker in _workers.Values)
            {
                worker.Handover?.Again();
            }
        }
    }

    private async Task CloseAsync()
    {
        List<AgentWorker> all;
        lock (_gate)
        {
            all = [.. _workers.Values];
        }

        await Task.WhenAll(all.Select(worker => worker.DisposeAsync().AsTask()));
        if (_content is not null)
        {
            await _content.DisposeAsync();
        }

        if (_state is not null)
        {
            await _state.DisposeAsync();
        }

        _fetching.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Job {Job} waits: {Cause}")]
    private partial void LogWaits(string job, string cause);

    [LoggerMessage(Level = LogLevel.Error, Message = "Starting the workers of job {Job} has failed; the agent tries again")]
    private partial void LogFailed(string job, Exception error);

    private sealed record Wish(TaskJob Job, AgentId Controller);
}
