using System.Diagnostics;

namespace FlameEdge.Diagnostics;

/// <summary>Named places at which a test can kill this process, like a power cut, to prove that no acknowledged data is lost.</summary>
/// <remarks>
/// <c>FLAMEEDGE_CRASH_AT=label</c> arms a place. <c>label:n</c> arms it for the n-th time it is reached, counted from 1. Without the
/// variable, a place costs one null check.
/// </remarks>
internal static class CrashPoint
{
    private static readonly string? s_armed = Environment.GetEnvironmentVariable("FLAMEEDGE_CRASH_AT");
    private static int s_reached;

    /// <summary>
    /// Kills this process with SIGKILL if <paramref name="label"/> is armed and has been reached the set number of times.
    /// </summary>
    public static void Reach(string label)
    {
        if (s_armed is null)
        {
            return;
        }

        var colon = s_armed.LastIndexOf(':');
        var (name, turn) = colon < 0 ? (s_armed, 1) : (s_armed[..colon], int.Parse(s_armed.AsSpan(colon + 1)));
        if (name == label && Interlocked.Increment(ref s_reached) == turn)
        {
            Process.GetCurrentProcess().Kill();
            new ManualResetEventSlim().Wait();
        }
    }
}
