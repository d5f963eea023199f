using System.Diagnostics;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>
/// A filesystem of our own, in memory, that can be full or read-only. Only root on Linux may mount one: elsewhere the test is skipped.
/// </summary>
public sealed class SmallDisk : IDisposable
{
    private readonly string _path;

    private SmallDisk(string path) => _path = path;

    /// <summary>A path on it.</summary>
    public string this[string name] => Path.Combine(_path, name);

    /// <summary>Mounts one of this size.</summary>
    public static SmallDisk Mount(int kilobytes)
    {
        var path = Directory.CreateTempSubdirectory("flameedge-disk-").FullName;
        if (
            !OperatingSystem.IsLinux()
            || Environment.UserName != "root"
            || Run("mount", "-t", "tmpfs", "-o", $"size={kilobytes}k", "tmpfs", path) != 0
        )
        {
            Directory.Delete(path);
            Assert.Skip("a small filesystem can only be mounted by root on Linux, with the right to mount");
        }

        return new(path);
    }

    /// <summary>Allows no more writing.</summary>
    public void MakeReadOnly() => Assert.Equal(0, Run("mount", "-o", "remount,ro", _path));

    /// <summary>Gives it another size.</summary>
    public void Grow(int kilobytes) => Assert.Equal(0, Run("mount", "-o", $"remount,size={kilobytes}k", _path));

    /// <summary>Leaves not a byte.</summary>
    public void Fill()
    {
        using var ballast = File.OpenHandle(this["ballast"], FileMode.Create, FileAccess.Write);
        var offset = 0L;
        try
        {
            for (var bytes = new byte[4096]; ; offset += bytes.Length)
            {
                RandomAccess.Write(ballast, bytes, offset);
            }
        }
        catch (IOException)
        {
            // Full.
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        // LiteDB leaves its file to the garbage collector when it cannot open it.
        GC.Collect();
        GC.WaitForPendingFinalizers();
        if (Run("umount", _path) != 0)
        {
            // Somebody still has a file open there: the test that failed says who.
            Run("umount", "--lazy", _path);
        }

        Directory.Delete(_path);
    }

    private static int Run(string program, params string[] arguments)
    {
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo(program, arguments)
                {
                    UseShellExecute = false,
                    RedirectStandardError = true,
                    RedirectStandardOutput = true,
                }
            )!; // Started, or it has thrown.
            process.WaitForExit();
            return process.ExitCode;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return -1;
        }
    }
}
