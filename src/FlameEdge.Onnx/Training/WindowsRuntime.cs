using System.Runtime.InteropServices;
using FlameEdge.Files;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Starts ONNX Runtime on Windows. There it needs a library that a machine may lack, and it reports through the system.</summary>
internal static class WindowsRuntime
{
    private const string Advice = "ONNX Runtime cannot be loaded. Install the newest Microsoft Visual C++ Redistributable";

    /// <summary>Loads the runtime, and switches off its usage reports. Does nothing on other systems.</summary>
    /// <exception cref="DllNotFoundException">The runtime cannot be loaded. The message says what to install.</exception>
    public static void Start()
    {
        if (!OperatingSystem.IsWindows())
        {
            return;
        }

        // A failed initializer stays failed until the process ends. After this check, an agent can try again.
        if (!CanLoad("msvcp140_1.dll") && !CanLoad("onnxruntime.dll"))
        {
            throw new DllNotFoundException($"{Advice}.");
        }

        try
        {
            // A program that has started the runtime itself has made its own choice.
            if (OwnProcess.IsClaimed || !OrtEnv.IsCreated)
            {
                OrtEnv.Instance().DisableTelemetryEvents();
            }
        }
        catch (TypeInitializationException error)
        {
            throw new DllNotFoundException(
                $"{Advice}, and check that the program has its onnxruntime.dll. Windows reports: {error.GetBaseException().Message}",
                error
            );
        }
    }

    private static bool CanLoad(string library) => NativeLibrary.TryLoad(library, typeof(OrtEnv).Assembly, searchPath: null, out _);
}
