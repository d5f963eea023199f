using System.Runtime.InteropServices;
using FlameEdge.Files;

namespace FlameEdge.Torch.Native;

/// <summary>Limits the threads of the operators that the calling thread runs, until it is disposed on that thread.</summary>
/// <remarks>
/// Torch's own setting applies to the whole process, so it would also slow a program's other use of TorchSharp. OpenMP and MKL, which do
/// the work, have a setting for each thread.
/// </remarks>
internal readonly unsafe ref struct ThreadLimit : IDisposable
{
    private static readonly Lazy<nint> s_setOpenMp = new(static () => ExportOf("omp_set_num_threads"));
    private static readonly Lazy<nint> s_setMkl = new(static () => ExportOf("MKL_Set_Num_Threads_Local"));

    // The settings to restore. The first is 0 if nothing was changed for this thread alone.
    private readonly int _openMp;
    private readonly int _mkl;

    /// <summary>Sets the limit. FlameEdge's own programs, and systems other than Linux, set it for the whole process and keep it.</summary>
    /// <remarks>libtorch must be loaded.</remarks>
    public ThreadLimit(int count)
    {
        if (OwnProcess.IsClaimed || s_setOpenMp.Value == 0 || s_setMkl.Value == 0)
        {
            TorchRuntime.UseThreads(count);
            return;
        }

        // This call also gives a new thread torch's settings, which would otherwise replace ours at its first operator.
        _openMp = TorchSharp.torch.get_num_threads();
        _mkl = Set(count, count);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_openMp > 0)
        {
            _ = Set(_openMp, _mkl);
        }
    }

    // Returns the earlier setting of MKL.
    private static int Set(int openMp, int mkl)
    {
        ((delegate* unmanaged<int, void>)s_setOpenMp.Value)(openMp);
        return ((delegate* unmanaged<int, int>)s_setMkl.Value)(mkl);
    }

    // The library is already loaded, so its name alone finds it. The search includes the libraries that it needs.
    private static nint ExportOf(string name) =>
        OperatingSystem.IsLinux()
        && NativeLibrary.TryLoad("libtorch_cpu.so", out var library)
        && NativeLibrary.TryGetExport(library, name, out var export)
            ? export
            : 0;
}
