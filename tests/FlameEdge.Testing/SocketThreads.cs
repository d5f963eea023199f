using System.Collections.Concurrent;
using System.Diagnostics;
using Xunit;
using ThreadState = System.Diagnostics.ThreadState;

namespace FlameEdge.Testing;

/// <summary>Finds work that cannot be counted: a packet on its way to the pool, and the work of a server in another process.</summary>
/// <remarks>It reads the states of threads. On loopback, a sender wakes the receiver before it sleeps.</remarks>
internal static class SocketThreads
{
    // Threads are read one after the other, so one look can miss a packet that moves between them.
    private const int Looks = 3;

    private static readonly ConcurrentDictionary<int, ThreadStates> s_servers = new();
    private static readonly ThreadStates s_own = new(Environment.ProcessId);

    private static bool HasTestSockets => TestContext.Current.TestCase?.Traits.GetValueOrDefault("group")?.Contains("broker") == true;

    /// <summary>Makes test clocks wait for a server until it ends.</summary>
    public static void IncludeServer(int processId)
    {
        if (ProcessRest.IsTestAlone)
        {
            s_servers.GetOrAdd(processId, static id => new(id));
        }
    }

    /// <summary>True if only the caller runs. A test outside the group "broker" has no sockets, and reads no states.</summary>
    public static bool AreAsleep() => !HasTestSockets || Enumerable.Range(0, Looks).All(static _ => AreOthersAsleep());

    private static bool AreOthersAsleep()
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
