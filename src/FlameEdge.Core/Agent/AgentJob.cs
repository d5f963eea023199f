using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// A job in an agent's task. It fetches the job's text, runs the listed workers, and stores their state in its folder.
/// </summary>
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
    private volatile TaskEntry _entry;
    private CancellationTokenSource _fetching = new();
    private volatile JobContent? _content;
    private IStateStore? _state;
    private string? _read;
    private bool _isTopElsewhere;

    // True until the job's document shows otherwise, because the aggregator may have run here before this agent started.
    private bool _hasTop = true;
    private WorkOrder _known = new() { Desired = DesiredWork.Run, Trouble = "fetching the job's text" };

    /// <param name="key">The job and its submission.</param>
    /// <param name="entry">The job's entry in the task.</param>
    /// <param name="before">Must complete first, because an earlier submission uses the same names on the channels.</param>
    public AgentJob(AgentCore core, JobKey key, TaskEntry entry, Task before)
    {
        _core = core;
        Key = key;
        _entry = entry;
        _logger = core.Setup.Loggers.CreateLogger<AgentJob>();
        Warnings = new(_logger);
        _running = RunAsync(before);
    }

    /// <summary>The job and its submission.</summary>
    public JobKey Key { get; }

    /// <summary>The warnings about data that its workers have given.</summary>
    public DataWarnings Warnings { get; }

    /// <summary>The status of each worker.</summary>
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

    /// <summary>Without a message from the broker, the job's leased workers stop within this time.</summary>
    public TimeSpan Lease => TimeSpan.FromSeconds(_entry.Job.LeaseSeconds);

    /// <summary>
    /// A worker's lease in the newest task, which is confirmed even if it is not applied yet. Null if the worker is not leased.
    /// </summary>
    public TimeSpan? LeaseOf(WorkerId worker) =>
        _entry.Job is var job && job.Leased.Contains(worker.Value) ? TimeSpan.FromSeconds(job.LeaseSeconds) : null;

    /// <summary>Applies the job's entry from a new task.</summary>
    public void Set(TaskEntry entry)
    {
        lock (_gate)
        {
            if (_entry.Job.Document != entry.Job.Document || _entry.Controller != entry.Controller)
            {
                _fetching.Cancel();
                _fetching = new CancellationTokenSource();
            }

            _entry = entry;
        }

        _pulse.Send();
    }

    /// <summary>Makes the workers check their gates and limits again.</summary>
    public void Recheck()
    {
        _pulse.Send();
        lock (_gate)
        {
            foreach (var worker in _workers.Values)
            {
                worker.Recheck();
            }
        }
    }

    /// <summary>Fetches content from the controller by its hash.</summary>
    /// <exception cref="ChannelException">The controller does not send it in time.</exception>
    public Task<byte[]> FetchAsync(string hash, CancellationToken cancellationToken) =>
        _content?.FetchAsync(hash, cancellationToken)
        ?? throw new ChannelException($"the spec channel of job '{Key.Job}' is not open yet") { Fault = ChannelFault.PeerLeft };

    /// <summary>Notifies the controller of a snapshot.</summary>
    /// <exception cref="ChannelException">The controller is offline.</exception>
    public Task OfferCheckpointAsync(CheckpointNote note, CancellationToken cancellationToken) =>
        _content?.OfferCheckpointAsync(note with { Generation = Key.Generation }, cancellationToken)
        ?? throw new ChannelException($"the spec channel of job '{Key.Job}' is not open yet") { Fault = ChannelFault.PeerLeft };

    /// <summary>Stops the job. Its folder stays, so it continues when the task is read again.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
    }

    /// <summary>Stops the job and clears its messages. Called when the task no longer lists the job's generation.</summary>
    public async Task EndAsync()
    {
        await DisposeAsync();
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
        var entry = _entry;
        var task = entry.Job;
        try
        {
            _state ??= _core.Setup.Folders.Open(Key);
            await ReadAsync(entry);
        }
        catch (Exception exception)
            when (exception is ChannelException { IsLasting: false } or StateException or IOException or UnauthorizedAccessException)
        {
            LogWaits(Key.Job.Value, exception.Message);
            _known = _known with { Trouble = $"waiting for the job's text: {exception.Message}", IsRefused = false };
        }
        catch (Exception exception) when (exception is TopologyException or ChannelException)
        {
            _read = task.Document;
            _known = _known with { Plan = null, Data = null, Trouble = exception.Message, IsRefused = true };
        }
        catch (OperationCanceledException) when (!_stopping.IsCancellationRequested)
        {
            return false; // The task changed while the job's text was being fetched.
        }

        if (_state is not null)
        {
            await AlignAsync(entry);
            if (_read is not null && _hasTop && _isTopElsewhere)
            {
                // The aggregator has moved, so its retained messages from this agent are out of date.
                await _core.ClearNoticesOfAsync(Key.Job);
            }

            if (_read is not null)
            {
                _hasTop = !_isTopElsewhere;
            }
        }

        return _state is not null && _read == task.Document;
    }

    private async Task ReadAsync(TaskEntry entry)
    {
        var (task, controller, _) = entry;
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, FetchToken());
        if (_content is { } open && open.Controller != controller)
        {
            _content = null;
            await open.DisposeAsync();
        }

        _content ??= await JobContent.OpenAsync(
            _core,
            Key.Job,
            controller,
            _core.NextContentIncarnation(),
            Find,
            Difference,
            RepeatOffers,
            either.Token
        );
        if (_read == task.Document)
        {
            return;
        }

        if (_known.Plan is null)
        {
            await AlignAsync(entry); // The workers are already reported while the text is being fetched.
        }

        var (document, slice, files) = await _content.DocumentAsync(Key, task.Document, either.Token);
        var plan = JobText.Read(document, _core.Setup.DataFolder, _core.Setup.Roles.Kinds, slice);
        _known = new WorkOrder
        {
            Desired = task.Desired,
            Start = document.Start,
            Series = document.Series,
            Copies = document.Copies,
            Plan = plan,
            Data = new DataAccess(_core.Setup.DataFolder, () => _core.Facts, files, document.OnBoard),
        };
        _read = task.Document;
        _isTopElsewhere = !plan.Workers.Any(worker => worker.RunsOn == _core.Agent && plan.IsTop(worker));
    }

    private async Task AlignAsync(TaskEntry entry)
    {
        var task = entry.Job;
        List<AgentWorker> gone;
        lock (_gate)
        {
            gone = [.. _workers.Values.Where(worker => task.Workers.GetValueOrDefault(worker.Id.Value, -1) != worker.Attempt)];
        }

        foreach (var worker in gone)
        {
            // The worker's former placement must end before the next one begins.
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
                    Mismatch = entry.Mismatch,
                    HasFormerTensors = !task.LearnsWholeFile,
                    Submission = task.Submission,
                };
                if (_workers.TryGetValue(name, out var worker))
                {
                    worker.Set(order);
                }
                else
                {
                    // The caller has opened the state, so it is not null.
                    _workers[name] = new AgentWorker(_core, this, _state!, new WorkerId(name), attempt, order);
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

    private ReadOnlySequence<byte>? Find(string hash)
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

    private void RepeatOffers()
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

    /// <summary>A job's entry in a task, the controller that sent it, and why its workers must wait.</summary>
    internal sealed record TaskEntry(TaskJob Job, AgentId Controller, string? Mismatch);
}
