using FlameEdge.Waiting;

namespace FlameEdge.Models;

/// <summary>Limits how many processor threads training and scoring use at the same time in a process.</summary>
/// <param name="limit">Threads at once; the number of cores by default.</param>
public sealed class ComputeGate(int? limit = null) : IDisposable
{
    private readonly int _limit = limit ?? Environment.ProcessorCount;
    private readonly SemaphoreSlim _places = new(limit ?? Environment.ProcessorCount);
    private readonly AsyncLock _entry = new();

    /// <summary>True to compute on the thread pool. That is cheaper than a new thread each time, but can delay connections.</summary>
    internal bool UsesPool { get; init; }

    /// <summary>Called before each computation. A dry run ends its worker here.</summary>
    internal Action? BeforeWork { get; init; }

    /// <summary>The number of threads at once.</summary>
    internal int Limit => _limit;

    /// <summary>Runs <paramref name="work"/> when enough threads are free.</summary>
    /// <param name="threads">The number of threads that the work uses. A number above the limit counts as the limit.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<T> RunAsync<T>(int threads, Func<T> work, CancellationToken cancellationToken)
    {
        BeforeWork?.Invoke();
        var taken = 0;
        try
        {
            // Callers reserve threads one at a time. Two callers that each held half of their threads would deadlock.
            using (await _entry.EnterAsync(cancellationToken))
            {
                for (; taken < Math.Clamp(threads, 1, _limit); taken++)
                {
                    await _places.WaitAsync(cancellationToken);
                }
            }

            return await (UsesPool ? Task.Run(work, cancellationToken) : OwnThread.RunAsync(work, cancellationToken));
        }
        finally
        {
            if (taken > 0)
            {
                _places.Release(taken);
            }
        }
    }

    /// <summary>Lets work that already runs here use idle threads too. It never waits.</summary>
    /// <param name="most">The most threads that the work can use, with its own.</param>
    /// <param name="work">Gets the number of threads that it may use; at least 1.</param>
    internal T WithIdleThreads<T>(int most, Func<int, T> work)
    {
        var taken = 0;
        try
        {
            while (taken + 1 < most && _places.Wait(0))
            {
                taken++;
            }

            return work(taken + 1);
        }
        finally
        {
            if (taken > 0)
            {
                _places.Release(taken);
            }
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _places.Dispose();
}
