using System.Collections.Concurrent;
using System.Diagnostics;
using ThreadState = System.Diagnostics.ThreadState;

namespace FlameEdge.Testing;

/// <summary>Finds out whether other threads of this process work, or those of its servers.</summary>
public static class ProcessThreads
{
    private static readonly ConcurrentDictionary<int, bool> s_servers = new();

    /// <summary>Makes test clocks wait for a server until it ends. On loopback, a sender wakes the receiver before it sleeps.</summary>
    public static void IncludeServer(int processId)
    {
        if (ProcessRest.IsTestAlone)
        {
            s_servers[processId] = true;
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
            return !s_servers.Keys.Any(IsServerRunning)
                && !Directory.EnumerateDirectories("/proc/self/task").Where(IsRunning).Skip(1).Any();
        }

        using var process = Process.GetCurrentProcess();
        return process.Threads.Cast<ProcessThread>().Count(static thread => thread.ThreadState != ThreadState.Wait) <= 1;
    }

    private static bool IsServerRunning(int processId)
    {
        try
        {
            return Directory.EnumerateDirectories($"/proc/{processId}/task").Any(IsRunning);
        }
        catch (IOException)
        {
            s_servers.TryRemove(processId, out _); // The server has ended.
            return false;
        }
    }

    // The file begins with "ID (NAME) STATE". Process.Threads would read and parse much more.
    private static bool IsRunning(string thread)
    {
        try
        {
            using var file = File.OpenHandle($"{thread}/stat");
            Span<byte> start = stackalloc byte[48];
            RandomAccess.Read(file, start, 0);
            return start[start.LastIndexOf((byte)')') + 2] is (byte)'R' or (byte)'D' or (byte)'T';
        }
        catch (IOException)
        {
            return false; // The thread has ended.
        }
    }
}
