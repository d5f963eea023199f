using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Starts ONNX Runtime on Windows. There it needs a library that a machine may lack, and it reports through the system.</summary>
internal static class WindowsRuntime
{
    /// <summary>Loads the runtime, and switches off its usage reports. Does nothing on other systems.</summary>
    /// <exception cref="DllNotFoundException">The runtime cannot be loaded. The message says what to install.</exception>
    public static void Start()
    {
        if (!OperatingSystem.IsWindows())
        {
            return;
        }

        try
        {
            OrtEnv.Instance().DisableTelemetryEvents();
        }
        catch (TypeInitializationException error)
        {
            throw new DllNotFoundException(
                "ONNX Runtime cannot be loaded. Install the newest Microsoft Visual C++ Redistributable, "
                    + $"and check that the program has its onnxruntime.dll. Windows says: {error.GetBaseException().Message}",
                error
            );
        }
    }
}
