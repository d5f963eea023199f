using System.Runtime.InteropServices;

namespace FlameEdge.Hosting;

/// <summary>
/// Returns memory that the C library keeps after it was freed. The .NET compiler and ONNX Runtime allocate there, in one heap per thread.
/// In a process that runs for weeks, these heaps only grow.
/// </summary>
internal static partial class FreedMemory
{
    // M_ARENA_MAX of glibc's malloc.h.
    private const int MostHeaps = -8;

    // A trim takes a few milliseconds, during which other threads may wait for memory.
    private static readonly TimeSpan s_interval = TimeSpan.FromMinutes(1);

    /// <summary>Returns the freed memory to the system.</summary>
    public static void GiveBack()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        try
        {
            _ = Trim(0); // The result only shows whether memory was returned, and is not needed.
        }
        catch (EntryPointNotFoundException)
        {
            // C libraries other than glibc return memory by themselves.
        }
    }

    /// <summary>Lets all threads share one heap. Call it before they allocate, and only in a program of FlameEdge.</summary>
    /// <remarks>Any thread may run a network on a picture. With a heap for each, a monitor kept 70 MB more.</remarks>
    public static void UseOneHeap()
    {
        try
        {
            _ = OperatingSystem.IsLinux() ? SetOption(MostHeaps, 1) : 0; // A refusal only costs memory.
        }
        catch (EntryPointNotFoundException)
        {
            // Other C libraries have no heap for each thread.
        }
    }

    /// <summary>Returns the freed memory every minute, until the timer is disposed.</summary>
    public static ITimer GiveBackRegularly(TimeProvider time) => time.CreateTimer(static _ => GiveBack(), null, s_interval, s_interval);

    [LibraryImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Trim(nuint pad);

    [LibraryImport("libc", EntryPoint = "mallopt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetOption(int option, int value);
}
