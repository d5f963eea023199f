using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.View.Jobs;

/// <summary>
/// Reads the data that is needed only while a job's page is open: its graph, its workers, and the rounds before this program started.
/// </summary>
internal sealed class JobPage(string job, FlameEdgeClient client, JobBoard board, TimeProvider time)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);

    // A refused request is unlikely to be allowed soon afterwards.
    private static readonly TimeSpan s_longPause = TimeSpan.FromSeconds(30);
    private readonly ConcurrentDictionary<string, JobWorker> _workers = new(StringComparer.Ordinal);
    private bool _isRefused;

    /// <summary>The graph with its workers; null before it was read.</summary>
    public PlanRow? Plan { get; private set; }

    /// <summary>Why the graph cannot be shown; null if it can.</summary>
    public string? PlanProblem { get; private set; }

    /// <summary>Why older rounds cannot be shown; null if they can.</summary>
    public string? RoundProblem { get; private set; }

    /// <summary>The workers that have changed after the last call.</summary>
    public IReadOnlyList<JobWorker> TakeWorkers()
    {
        List<JobWorker> changed = [];
        foreach (var name in _workers.Keys)
        {
            if (_workers.TryRemove(name, out var worker))
            {
                changed.Add(worker);
            }
        }

        return changed;
    }

    /// <summary>Reads until it is cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => TaskGroup.RunAsync(cancellationToken, WatchWorkersAsync, ReadAsync);

    private async Task WatchWorkersAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await foreach (var worker in client.WatchWorkersAsync(job, cancellationToken))
                {
                    _workers[worker.Name] = worker;
                }
            }
            catch (ChannelException)
            {
                // The broker is unreachable, so try again after a pause.
            }

            await Task.Delay(s_pause, time, cancellationToken);
        }
    }

    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        var placement = -1L;
        while (true)
        {
            _isRefused = false;
            if (client.IsConnected && board.Find(job) is { } known && board.HistoryOf(job) is { } history)
            {
                if (history.Placement is var newest && newest != placement)
                {
                    (Plan, PlanProblem) = await TryAsync(async () => PlanRow.Of(await client.ReadJobAsync(job, cancellationToken)), Plan);
                    if (PlanProblem is null)
                    {
                        placement = newest;
                    }
                }

                if (history.LacksRounds(known.Status.Round))
                {
                    (var rounds, RoundProblem) = await TryAsync(() => client.ReadRoundsAsync(job, cancellationToken), null);
                    if (rounds is not null)
                    {
                        history.Take(rounds);
                    }
                }
            }

            await Task.Delay(_isRefused ? s_longPause : s_pause, time, cancellationToken);
        }
    }

    private async Task<(T? Value, string? Problem)> TryAsync<T>(Func<Task<T>> readAsync, T? former)
        where T : class
    {
        try
        {
            return (await readAsync(), null);
        }
        catch (FlameEdgeException error)
        {
            _isRefused |= error is ChannelException; // Other errors mean that the data does not exist yet.
            return (former, JobRights.Explain(error));
        }
    }
}
