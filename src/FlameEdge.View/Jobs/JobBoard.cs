using System.Collections.Concurrent;
using FlameEdge.View.Serving;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Jobs;

/// <summary>Holds the newest state of every job, and its history since this program started.</summary>
internal sealed class JobBoard(FlameEdgeClient client, TimeProvider time) : BackgroundService
{
    /// <summary>The maximum number of jobs on the page.</summary>
    public const int MaxJobs = 1000;

    // Retained messages have no end mark. They follow the connection within this time.
    private static readonly TimeSpan s_loading = TimeSpan.FromSeconds(3);
    private readonly ConcurrentDictionary<string, FleetJob> _jobs = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, JobHistory> _histories = new(StringComparer.Ordinal);
    private long _version;
    private volatile bool _isLoaded;

    /// <summary>A counter that increases with each change of a job's state.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>True once a job that is not here can count as missing.</summary>
    public bool IsLoaded => _isLoaded;

    /// <summary>All jobs by name.</summary>
    public IEnumerable<KeyValuePair<string, FleetJob>> Jobs => _jobs;

    /// <summary>A job; null if there is none of this name.</summary>
    public FleetJob? Find(string name) => _jobs.GetValueOrDefault(name);

    /// <summary>The history of a job; null if nothing is known about the job.</summary>
    public JobHistory? HistoryOf(string name) => _histories.GetValueOrDefault(name);

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(
            FollowAsync(client.WatchJobsAsync, Take, stoppingToken),
            FollowAsync(token => client.WatchNewsAsync(null, token), Take, stoppingToken),
            LoadAsync(stoppingToken)
        );

    private async Task LoadAsync(CancellationToken cancellationToken)
    {
        await client.WaitForBrokerAsync(cancellationToken);
        await Task.Delay(s_loading, time, cancellationToken);
        _isLoaded = true;
    }

    private Task FollowAsync<T>(Func<CancellationToken, IAsyncEnumerable<T>> watch, Action<T> take, CancellationToken cancellationToken) =>
        Following.RunAsync(
            async token =>
            {
                await foreach (var item in watch(token))
                {
                    take(item);
                }
            },
            time,
            cancellationToken
        );

    private void Take(FleetJob job)
    {
        if (job.IsGone)
        {
            _jobs.TryRemove(job.Name, out _);
            _histories.TryRemove(job.Name, out _);
        }
        else if (_jobs.ContainsKey(job.Name) || _jobs.Count < MaxJobs)
        {
            _jobs[job.Name] = job;
            History(job.Name)?.Take(job);
        }

        Interlocked.Increment(ref _version);
    }

    private void Take(JobNews news) => History(news.Job)?.Take(news);

    // News may come before the job's state.
    private JobHistory? History(string job) =>
        _histories.TryGetValue(job, out var known) ? known
        : _histories.Count < MaxJobs ? _histories.GetOrAdd(job, static _ => new())
        : null;
}
