using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Privacy;
using FlameEdge.Files;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>Keeps the folders of an agent's jobs. Only this class deletes one. Thread-safe.</summary>
internal sealed partial class KeptJobs(AgentCore core)
{
    private const string Key = "jobs";

    // A controller asks for no deletion until a run has a model, so a repeating job that fails would fill the disk without this bound.
    private const int MaxSetAsideOfJob = 2;

    private static readonly TimeSpan s_publishTimeout = TimeSpan.FromSeconds(2);

    private readonly ILogger _logger = core.Setup.Loggers.CreateLogger<KeptJobs>();
    private readonly AsyncLock _gate = new();
    private readonly ConcurrentDictionary<AgentJob, bool> _open = [];

    // Unlike the gate, this lock is never held while a write waits for the disk.
    private readonly Lock _deleting = new();
    private volatile HashSet<string> _named = [];
    private HashSet<JobKey> _listed = [];

    // In the order in which tasks last listed them.
    private List<KeptJob> _known = [];

    /// <summary>The folders that no task lists, in the order in which a bound would remove them.</summary>
    public IReadOnlyList<JobKey> SetAside { get; private set; } = [];

    private IJobFolders Folders => core.Setup.Folders;

    private IEnumerable<JobKey> Completed => _known.Where(static job => job.IsCompleted).Select(static job => job.Key());

    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        _known = MemoryJson.Default.ListKeptJob.TryRead(await core.Setup.State.ReadAsync(AgentMemory.Collection, Key, cancellationToken))
            ?? [];
        _known.RemoveAll(static job => job is not { Job: not null, Generation: not null });
        SetAside = Folders.List();
    }

    /// <summary>Notes in memory which folders the newest task removes.</summary>
    public void NoteRemovals(AgentTask task)
    {
        lock (_deleting)
        {
            _named = [.. (task.Remove ?? []).Except(task.Jobs.Select(static job => $"{job.Job}.{job.Generation}"), StringComparer.Ordinal)];
        }
    }

    /// <summary>True if the newest task removes this folder.</summary>
    public bool IsNamed(JobKey key) => _named.Contains(key.ToString());

    /// <summary>Deletes the closed folders that the newest task removes. It stores nothing, so it works on a full disk.</summary>
    public void DeleteNamed()
    {
        lock (_deleting)
        {
            // A folder without a record may have a privacy ledger, which must be copied first.
            foreach (var key in _known.Select(static job => job.Key()).Where(IsNamed).Except(_open.Keys.Select(static job => job.Key)))
            {
                DeleteUnwanted(key);
            }
        }
    }

    /// <summary>Stores which folders a task uses and which it removes. Call it before the agent confirms the task.</summary>
    public async Task FollowAsync(AgentTask task, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        await StoredCopies.DeleteAsync(core.Setup.State, task.Remove ?? [], cancellationToken);
        _listed = [.. task.Jobs.Select(static job => new JobKey(new(job.Job), job.Generation))];
        var present = Folders.List().Concat(_open.Keys.Select(static job => job.Key)).ToHashSet();
        var jobs = _known.FindAll(job => present.Contains(job.Key()));
        foreach (var key in present.Union(_listed).Except(jobs.ConvertAll(static job => job.Key())))
        {
            if (present.Contains(key))
            {
                // A folder without a record is from an earlier version, or has outlived a damaged database.
                await MigrateAsync(key, cancellationToken);
                jobs.Add(new(key.Job.Value, key.Generation) { HasLearned = true });
                continue;
            }

            jobs = jobs.ConvertAll(job => job.Job == key.Job.Value && job.Epoch == task.Epoch ? job with { IsReplaced = true } : job);
            jobs.Add(new(key.Job.Value, key.Generation) { Epoch = task.Epoch });
        }

        var marked =
            from job in jobs
            let isListed = _listed.Contains(job.Key())
            orderby isListed
            select job with
            {
                IsUnwanted = !isListed && (job.IsUnwanted || task.Remove?.Contains($"{job.Key()}") == true),
                IsCompleted = !isListed && (job.IsCompleted || task.Completed?.Contains($"{job.Key()}") == true),
            };
        var reported = Completed.ToList();
        await StoreAsync([.. marked], cancellationToken);
        foreach (var key in Completed.Except(reported))
        {
            LogCompleted(key.Job.Value, key);
        }
    }

    public async Task NoteLearnedAsync(JobKey key, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        await StoreAsync(_known.ConvertAll(job => job.Key() == key ? job with { HasLearned = true } : job), cancellationToken);
    }

    /// <summary>Protects a job's folder until <see cref="Close"/>, because its workers may take long to stop.</summary>
    public void Open(AgentJob job) => _open[job] = true;

    public void Close(AgentJob job) => _open.TryRemove(job, out _);

    /// <summary>Deletes the folders that the controller has named, and those beyond the bound of their job.</summary>
    public async Task TidyAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var idle = Idle().ToLookup(static job => job.IsUnwanted);
        foreach (var job in idle[true])
        {
            DeleteUnwanted(job.Key());
        }

        foreach (var job in idle[false].GroupBy(static job => job.Job).SelectMany(static runs => runs.SkipLast(MaxSetAsideOfJob)))
        {
            await DeleteAsync(job, $"an agent sets aside at most {MaxSetAsideOfJob} runs of a job", cancellationToken);
        }

        Report();
    }

    /// <summary>Deletes folders that are set aside, if that ends a lack of storage.</summary>
    /// <param name="lack">Returns the hold of the worker that needs room. Another worker may have made room meanwhile.</param>
    public async Task MakeRoomAsync(Func<WorkHeld?> lack, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        if (lack() is not { Storage: { } storage } hold)
        {
            return;
        }

        // A limit with a typo must not cost all folders in vain.
        var idle = Idle().ConvertAll(job => (Job: job, Bytes: core.Setup.SizeOf(job.Key())));
        var left = idle.Sum(static folder => folder.Bytes) >= storage.Bytes ? storage.Bytes : 0;
        foreach (var (job, bytes) in idle.TakeWhile(_ => left > 0))
        {
            await DeleteAsync(job, $"work needs room ({hold.Reason})", cancellationToken);
            storage.MeasureAgain();
            left -= bytes;
        }

        Report();
    }

    private async Task MigrateAsync(JobKey key, CancellationToken cancellationToken)
    {
        try
        {
            await using var folder = Folders.Open(key);
            await PrivacyLedger.MigrateAsync(folder, core.Setup.State, key.Job.Value, cancellationToken);
        }
        catch (Exception error) when (error is FlameEdgeException or IOException or UnauthorizedAccessException)
        {
            LogUnreadable(key, error.Message);
        }
    }

    // The least valuable first.
    private List<KeptJob> Idle()
    {
        var idle = Folders.List().Except(_listed).Except(_open.Keys.Select(static job => job.Key)).ToHashSet();
        return [.. _known.Where(job => idle.Contains(job.Key())).OrderBy(static job => (job.HasLearned, !job.IsReplaced))];
    }

    private void Report()
    {
        List<JobKey> now = [.. Idle().Select(static job => job.Key())];
        foreach (var key in now.Except(SetAside).Except(Completed))
        {
            LogSetAside(key.Job.Value, key);
        }

        SetAside = now;
        core.Changed();
    }

    private void DeleteUnwanted(JobKey key)
    {
        lock (_deleting)
        {
            if (Folders.List().Contains(key))
            {
                Folders.Delete(key);
                LogDeleted(key);
            }
        }
    }

    private async Task DeleteAsync(KeptJob job, string bound, CancellationToken cancellationToken)
    {
        var key = job.Key();
        lock (_deleting)
        {
            Folders.Delete(key);
        }

        var removed = new AgentEvent
        {
            Event = "log",
            Level = "warning",
            Text = $"jobs/{key} was set aside and is now deleted, because {bound}",
        };
        LogRemoved(removed.Text);
        await core.PublishEventAsync(BulletinTopic.OfFleet(core.Agent, BulletinKind.Event), removed, s_publishTimeout, cancellationToken);
    }

    private async Task StoreAsync(List<KeptJob> jobs, CancellationToken cancellationToken)
    {
        if (!jobs.SequenceEqual(_known))
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(jobs, MemoryJson.Default.ListKeptJob);
            await core.Setup.State.CommitAsync([new(AgentMemory.Collection, Key, json)], cancellationToken);
            _known = jobs;
        }
    }

    [LoggerMessage(LogLevel.Information, "Job {Job} has completed. Its state is in jobs/{Folder}.")]
    private partial void LogCompleted(string job, JobKey folder);

    [LoggerMessage(LogLevel.Information, "The controller no longer runs job {Job} here. Its state is set aside in jobs/{Folder}.")]
    private partial void LogSetAside(string job, JobKey folder);

    [LoggerMessage(LogLevel.Information, "jobs/{Folder} is deleted: an operator has asked for that, or a later run has stored its model.")]
    private partial void LogDeleted(JobKey folder);

    [LoggerMessage(LogLevel.Warning, "{What}.")]
    private partial void LogRemoved(string what);

    [LoggerMessage(LogLevel.Warning, "jobs/{Folder} cannot be read, so a privacy budget that it has spent counts only there: {Cause}")]
    private partial void LogUnreadable(JobKey folder, string cause);
}
