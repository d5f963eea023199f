using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;

namespace FlameEdge.Torch.Native;

/// <summary>
/// Loads libtorch before TorchSharp does. If TorchSharp's own attempt fails, it copies half a gigabyte and then wrongly reports a missing
/// package.
/// </summary>
internal static partial class TorchRuntime
{
    private static readonly Lazy<string?> s_fault = new(Load);

    /// <summary>Loads the native libraries once per process.</summary>
    /// <exception cref="ModelMismatchException">The libraries cannot be loaded. The message gives the cause and the remedy.</exception>
    public static void Start()
    {
        if (s_fault.Value is { } fault)
        {
            throw new ModelMismatchException($"the torch runtime cannot start: {fault}");
        }
    }

    /// <summary>
    /// A one-line notice about libtorch on this computer. Null before libtorch is loaded, or if there is nothing to report.
    /// </summary>
    public static string? Notice { get; private set; }

    /// <summary>Sets how many threads one operator may use. The setting applies to the whole process.</summary>
    public static void UseThreads(int count)
    {
        if (TorchSharp.torch.get_num_threads() != count)
        {
            TorchSharp.torch.set_num_threads(count);
        }
    }

    private static string? Load()
    {
        if (!OperatingSystem.IsLinux())
        {
            return LoadElsewhere();
        }

        if (RuntimeInformation.ProcessArchitecture != Architecture.X64)
        {
            return $"libtorch has no package for {RuntimeInformation.RuntimeIdentifier}; train with the onnx runtime here";
        }

        // Threads that spin at a barrier starve other work on the core (measured: 10 to 170 times slower). libgomp reads these variables
        // when it loads, from the C library's environment, which .NET does not set. Existing values are kept.
        _ = SetEnvironment("OMP_WAIT_POLICY", "PASSIVE", overwrite: 0);
        _ = SetEnvironment("GOMP_SPINCOUNT", "0", overwrite: 0);
        return NativeLibraries.FaultOf(NativeLibraries.Folders()) ?? CheckConvolutions();
    }

    // On Windows and macOS, TorchSharp loads libtorch at its first call.
    private static string? LoadElsewhere()
    {
        Notice = $"FlameEdge is not tested with libtorch on {RuntimeInformation.RuntimeIdentifier}";
        try
        {
            return CheckConvolutions();
        }
        catch (Exception error) when (error is TypeInitializationException or DllNotFoundException or NotSupportedException)
        {
            return $"TorchSharp cannot load libtorch; the program must reference its package for {RuntimeInformation.RuntimeIdentifier}";
        }
    }

    // Uses one thread, because a faulty kernel then fails every known convolution. The process-wide thread count is restored afterwards.
    private static string? CheckConvolutions()
    {
        var threads = TorchSharp.torch.get_num_threads();
        UseThreads(1);
        try
        {
            if (KnownConvolution.AreAllRight(known => known.ByTorch()))
            {
                return null;
            }

            if (!OneDnn.TrySwitchOff() || !KnownConvolution.AreAllRight(known => known.ByTorch()))
            {
                return "libtorch computes wrong convolutions on this processor, with oneDNN and without; train with the onnx runtime here";
            }

            Notice =
                "oneDNN computes wrong convolutions on this processor; it is switched off, and libtorch computes them correctly but more slowly";
            return null;
        }
        finally
        {
            UseThreads(threads);
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetEnvironment(string name, string value, int overwrite);
}
