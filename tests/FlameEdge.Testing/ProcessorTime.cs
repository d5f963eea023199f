using System.Globalization;

namespace FlameEdge.Testing;

/// <summary>Measures work by the processor time that it takes, which does not grow while the machine is busy with other work.</summary>
public static class ProcessorTime
{
    private const string Figures = "/proc/thread-self/stat";

    /// <summary>What the calling thread has used so far, in steps of 10 ms. Only Linux reports it; elsewhere it stays zero.</summary>
    public static TimeSpan OfThisThread()
    {
        if (!OperatingSystem.IsLinux())
        {
            return TimeSpan.Zero;
        }

        // The thread's name may hold blanks. The 12th and 13th figures after it are its time in the program and in the kernel.
        var figures = File.ReadAllText(Figures).Split(") ")[^1].Split(' ');
        return TimeSpan.FromMilliseconds(10 * figures[11..13].Sum(static ticks => long.Parse(ticks, CultureInfo.InvariantCulture)));
    }
}
