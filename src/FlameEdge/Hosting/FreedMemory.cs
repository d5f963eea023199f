using System.Runtime.InteropServices;

namespace FlameEdge.Hosting;

/// <summary>What the C library keeps of memory that was freed. The .NET runtime compiles with it, ONNX Runtime learns with it, and each thread has a heap of its own: in a process that runs for weeks these only grow.</summary>
internal static partial class FreedMemory
{
    // It takes some milliseconds, in which other threads may wait for memory.
    private static readonly TimeSpan s_interval = TimeSpan.FromMinutes(1);

    /// <summary>Gives it back to the system.</summary>
    public static void GiveBack()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        try
        {
            _ = Trim(0); // Whether there was anything to give back changes nothing.
        }
        catch (EntryPointNotFoundException)
        {
            // Another C library than glibc gives it back by itself.
        }
    }

    /// <summary>The same every minute until disposed.</summary>
    public static ITimer GiveBackRegularly(TimeProvider time) => time.CreateTimer(static _ => GiveBack(), null, s_interval, s_interval);

    [LibraryImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Trim(nuint pad);
}
