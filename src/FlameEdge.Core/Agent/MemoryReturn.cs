using System.Runtime;
using FlameEdge.Channels.Transfer;
using FlameEdge.Files;
using FlameEdge.Hosting;

namespace FlameEdge.Agent;

/// <summary>
/// Returns the memory of ended workers to the system. Neither the garbage collector nor the C library does so while the process is idle.
/// </summary>
/// <remarks>Inside another program, it collects only for a worker that the memory gate holds back.</remarks>
/// <param name="collect">Runs one collection.</param>
/// <param name="ownsProcess">False inside another program.</param>
/// <param name="time">The clock of the pauses between collections.</param>
internal sealed class MemoryReturn(Action collect, Func<bool> ownsProcess, TimeProvider time)
{
    // Another program's own objects may hold a worker back for ever. So the pause doubles there, up to about 11 minutes.
    private const int MostDoublings = 6;
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private Task _newest = Task.CompletedTask;
    private bool _hasBegun = true;
    private long? _last;
    private int _repeats;

    /// <summary>The instance of this process. A collection pauses all its agents, so they share each one.</summary>
    public static MemoryReturn Shared { get; } = new(Collect, static () => OwnProcess.IsClaimed, TimeProvider.System);

    /// <summary>Call it when work has ended. Inside another program, it leaves the memory to the next ordinary collection.</summary>
    public Task GiveBackAsync()
    {
        if (ownsProcess())
        {
            return MakeRoomAsync();
        }

        PagePool.Clear();
        lock (_gate)
        {
            // A waiting worker may fit now, so it gets its collection at once.
            _last = null;
            _repeats = 0;
        }

        return Task.CompletedTask;
    }

    /// <summary>Returns only what native libraries have freed, without a collection. Inside another program, it does nothing.</summary>
    public void GiveBackNative()
    {
        if (ownsProcess())
        {
            FreedMemory.GiveBack();
        }
    }

    /// <summary>
    /// Returns memory for a worker that lacks it. All callers share the next collection, and hold no thread until it has ended.
    /// </summary>
    public Task MakeRoomAsync()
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
    public Task MakeRoomAgainAsync()
    {
        lock (_gate)
        {
            var doublings = ownsProcess() ? 0 : Math.Clamp(_repeats - 1, 0, MostDoublings);
            return _last is { } last && time.GetElapsedTime(last) < s_pause * (1 << doublings) ? Task.CompletedTask : MakeRoomAsync();
        }
    }

    private async Task CollectAfterAsync(Task former)
    {
        // A failure of the former collection is reported only to its own callers.
        await Task.WhenAny(former);
        lock (_gate)
        {
            _hasBegun = true;
        }

        collect();
        lock (_gate)
        {
            _last = time.GetTimestamp();
            _repeats++;
        }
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
