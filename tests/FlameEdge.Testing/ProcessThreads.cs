using System.Collections.Concurrent;
using System.Diagnostics;
using ThreadState = System.Diagnostics.ThreadState;

namespace FlameEdge.Testing;

/// <summary>Finds out whether other threads of this process work, or those of its servers.</summary>
public static class ProcessThreads
{
    private static readonly ConcurrentDictionary<int, ThreadStates> s_servers = new();
    private static readonly ThreadStates s_own = new(Environment.ProcessId);

    /// <summary>Makes test clocks wait for a server until it ends. On loopback, a sender wakes the receiver before it sleeps.</summary>
    public static void IncludeServer(int processId)
    {
        if (ProcessRest.IsTestAlone)
        {
            s_servers.GetOrAdd(processId, static id => new(id));
        }
    }

    /// <summary>True if the pool has no work but that of the caller.</summary>
    public static bool IsPoolIdle()
    {
        ThreadPool.GetMaxThreads(out var all, out _);
        ThreadPool.GetAvailableThreads(out var free, out _);
        return ThreadPool.PendingWorkItemCount == 0 && all - free <= (Thread.CurrentThread.IsThreadPoolThread ? 1 : 0);
    }

    /// <summary>True if only the caller runs. A thread that is paused, or waits for a processor or the disk, counts as running.</summary>
    public static bool AreOthersAsleep()
    {
        if (OperatingSystem.IsLinux())
        {
            return !s_servers.Any(static server => IsServerRunning(server.Key, server.Value)) && !s_own.AreRunning(2);
        }

        using var process = Process.GetCurrentProcess();
        return process.Threads.Cast<ProcessThread>().Count(static thread => thread.ThreadState != ThreadState.Wait) <= 1;
    }

    private static bool IsServerRunning(int processId, ThreadStates threads)
    {
        try
        {
            return threads.AreRunning(1);
        }
        catch (IOException)
        {
            s_servers.TryRemove(processId, out _); // The server has ended.
            threads.Dispose();
            return false;
        }
    }
}
