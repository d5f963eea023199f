using System.Runtime.InteropServices;

namespace FlameEdge.Torch.Native;

/// <summary>
/// The library of kernels that libtorch prefers for convolutions. On processors that hide their cache sizes, as some virtual machines do, its
/// version 3.7 computes many of them wrong, without an error.
/// </summary>
internal static class OneDnn
{
    /// <summary>Makes libtorch compute without it from here on, in the whole process; false where this libtorch offers no such switch.</summary>
    public static unsafe bool TrySwitchOff()
    {
        // It is loaded already: the loader finds it by its name alone.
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

        // Next in line would be NNPACK, which writes a warning at every convolution where it does not know the processor.
        ((delegate* unmanaged<nint, byte, void>)enableNnpack)(context, 0);
        return true;
    }
}
