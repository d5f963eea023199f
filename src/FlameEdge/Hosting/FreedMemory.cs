using System.Runtime.InteropServices;

namespace FlameEdge.Hosting;

/// <summary>
/// Returns memory that the C library keeps after it was freed. The .NET compiler and ONNX Runtime allocate there, in one heap per thread.
/// In a process that runs for weeks, these heaps only grow.
/// </summary>
internal static partial class FreedMemory
{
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

    /// <summary>Returns the freed memory every minute, until the timer is disposed.</summary>
    public static ITimer GiveBackRegularly(TimeProvider time) => time.CreateTimer(static _ => GiveBack(), null, s_interval, s_interval);

    [LibraryImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Trim(nuint pad);
}
