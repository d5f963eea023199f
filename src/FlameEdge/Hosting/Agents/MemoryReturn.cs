using System.Runtime;
using FlameEdge.Channels.Transfer;

namespace FlameEdge.Hosting.Agents;

/// <summary>
/// Returns the memory of ended workers to the system. Neither the garbage collector nor the C library does so while the process is idle.
/// </summary>
/// <param name="collect">Runs one collection.</param>
internal sealed class MemoryReturn(Action collect)
{
    private const int PauseMilliseconds = 10_000;
    private readonly Lock _gate = new();
    private Task _newest = Task.CompletedTask;
    private bool _hasBegun = true;
    private long _last;

    /// <summary>The instance of this process. A collection pauses all its agents, so they share each one.</summary>
    public static MemoryReturn Shared { get; } = new(Collect);

    /// <summary>Completes when unused memory is given back. All callers share the next collection, and hold no thread meanwhile.</summary>
    public Task GiveBackAsync()
    {
        lock (_gate)
        {
            if (_hasBegun)
            {
                _hasBegun = false;
                var former = _newest;
                _newest = Task.Run(() => CollectAfterAsync(former));
            }

            return _newest;
        }
    }

    /// <summary>
    /// Returns memory for a worker that waits for it and calls every second. Collections are rare, because each one pauses all workers.
    /// </summary>
    public Task GiveBackAgainAsync() =>
        Environment.TickCount64 - Interlocked.Read(ref _last) < PauseMilliseconds ? Task.CompletedTask : GiveBackAsync();

    private async Task CollectAfterAsync(Task former)
    {
        // A failure of the former collection is reported only to its own callers.
        await Task.WhenAny(former);
        lock (_gate)
        {
            _hasBegun = true;
        }

        collect();
        Interlocked.Exchange(ref _last, Environment.TickCount64);
    }

    private static void Collect()
    {
        PagePool.Clear();

        // An object with a finalizer, and all that it refers to, is freed only by the second collection.
        GC.Collect();
        GC.WaitForPendingFinalizers();

        // Models are large arrays, which the collector compacts only on request.
        GCSettings.LargeObjectHeapCompactionMode = GCLargeObjectHeapCompactionMode.CompactOnce;
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        FreedMemory.GiveBack();
    }
}
