using System.Diagnostics;
using ThreadState = System.Diagnostics.ThreadState;

namespace FlameEdge.Testing;

/// <summary>Finds out whether other threads of this process work.</summary>
internal static class ProcessThreads
{
    /// <summary>True if the pool has no work but that of the caller.</summary>
    public static bool IsPoolIdle()
    {
        ThreadPool.GetMaxThreads(out var all, out _);
        ThreadPool.GetAvailableThreads(out var free, out _);
        return ThreadPool.PendingWorkItemCount == 0 && all - free <= (Thread.CurrentThread.IsThreadPoolThread ? 1 : 0);
    }

    /// <summary>True if only the caller runs. A thread that waits for a processor or for the disk counts as running.</summary>
    public static bool AreOthersAsleep()
    {
        if (OperatingSystem.IsLinux())
        {
            return !Directory.EnumerateDirectories("/proc/self/task").Where(IsRunning).Skip(1).Any();
        }

        using var process = Process.GetCurrentProcess();
        return process.Threads.Cast<ProcessThread>().Count(static thread => thread.ThreadState != ThreadState.Wait) <= 1;
    }

    // The file begins with "ID (NAME) STATE". Process.Threads would read and parse much more.
    private static bool IsRunning(string thread)
    {
        try
        {
            using var file = File.OpenHandle($"{thread}/stat");
            Span<byte> start = stackalloc byte[48];
            RandomAccess.Read(file, start, 0);
            return start[start.LastIndexOf((byte)')') + 2] is (byte)'R' or (byte)'D';
        }
        catch (IOException)
        {
            return false; // The thread has ended.
        }
    }
}
