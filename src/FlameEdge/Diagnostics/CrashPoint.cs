using System.Diagnostics;

namespace FlameEdge.Diagnostics;

/// <summary>
/// Named places where a test may kill this process, as a power cut would, to prove that nothing acknowledged is lost.
/// <c>FLAMEEDGE_CRASH_AT=label</c> or <c>label:n</c> (the n-th time it is reached, from 1) arms one; otherwise it costs a null check.
/// </summary>
public static class CrashPoint
{
    private static readonly string? s_armed = Environment.GetEnvironmentVariable("FLAMEEDGE_CRASH_AT");
    private static int s_reached;

    /// <summary>Kills this process with SIGKILL where <paramref name="label"/> is armed and its turn has come.</summary>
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
