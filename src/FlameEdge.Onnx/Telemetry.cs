using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlameEdge.Onnx;

/// <summary>
/// Turns off ONNX Runtime's telemetry. Since 1.29, its published libraries by default store a device id in the user's cache and report to
/// their maker.
/// </summary>
/// <seealso href="https://github.com/microsoft/onnxruntime/pull/27379"/>
internal static partial class Telemetry
{
    // The runtime reads the variable once at its start, through the C library, which does not see variables that .NET sets. So call setenv
    // as early as possible.
    [ModuleInitializer]
    [System.Diagnostics.CodeAnalysis.SuppressMessage(
        "Usage",
        "CA2255",
        Justification = "A device must not report to strangers, whichever of our classes is used first."
    )]
    internal static void Disable()
    {
        if (!OperatingSystem.IsWindows())
        {
            // A value that is already set stays unchanged.
            _ = SetEnvironment("ORT_DISABLE_TELEMETRY", "1", overwrite: 0);
        }
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetEnvironment(string name, string value, int overwrite);
}
