using System.Runtime.InteropServices;

namespace FlameEdge.Torch.Native;

/// <summary>
/// Switches off oneDNN, the kernel library that libtorch prefers for convolutions. Version 3.7 silently computes many convolutions wrong on
/// processors that hide their cache sizes, as some virtual machines do.
/// </summary>
internal static class OneDnn
{
    /// <summary>Switches oneDNN off for the whole process. Returns false if this libtorch has no such switch.</summary>
    public static unsafe bool TrySwitchOff()
    {
        // The library is already loaded, so its name alone finds it.
        if (
            !NativeLibrary.TryLoad("libtorch_cpu.so", out var library)
            || !NativeLibrary.TryGetExport(library, "_ZN2at13globalContextEv", out var globalContext)
            || !NativeLibrary.TryGetExport(library, "_ZN2at7Context20setUserEnabledMkldnnEb", out var enableOneDnn)
            || !NativeLibrary.TryGetExport(library, "_ZN2at7Context20setUserEnabledNNPACKEb", out var enableNnpack)
        )
        {
            return false;
        }

        var context = ((delegate* unmanaged<nint>)globalContext)();
        ((delegate* unmanaged<nint, byte, void>)enableOneDnn)(context, 0);

        // libtorch would fall back to NNPACK, which logs a warning for every convolution on an unknown processor.
        ((delegate* unmanaged<nint, byte, void>)enableNnpack)(context, 0);
        return true;
    }
}
