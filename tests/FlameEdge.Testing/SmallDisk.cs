using System.Diagnostics;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>A file system of our own, in memory, that can be full or read-only.</summary>
/// <remarks>
/// Root mounts it directly. Any other user mounts it in a user namespace, and reaches it through the process that holds that namespace.
/// Where Linux allows neither, the test is skipped.
/// </remarks>
public sealed class SmallDisk : IDisposable
{
    private readonly string _place = Directory.CreateTempSubdirectory("flameedge-disk-").FullName;
    private Process? _holder;

    private SmallDisk() { }

    /// <summary>A path on it.</summary>
    public string this[string name] => Path.Combine(_holder is null ? _place : $"/proc/{_holder.Id}/root{_place}", name);

    /// <summary>Mounts one of this size.</summary>
    public static SmallDisk Mount(int kilobytes)
    {
        var disk = new SmallDisk();
        string[] mount = ["mount", "-t", "tmpfs", "-o", $"size={kilobytes}k", "tmpfs", disk._place];
        if (!OperatingSystem.IsLinux() || (disk.Run(mount) != 0 && !(disk.TryHoldNamespace() && disk.Run(mount) == 0)))
        {
            disk.Dispose();
            Assert.Skip("a small file system needs Linux, and either root or user namespaces");
        }

        return disk;
    }

    /// <summary>Allows no more writing.</summary>
    public void MakeReadOnly() => Remount("ro");

    /// <summary>Gives it another size, and allows writing again.</summary>
    public void Grow(int kilobytes) => Remount($"rw,size={kilobytes}k");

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
        // A failed test may still have a file open there.
        Run("umount", "--lazy", _place);
        _holder?.StandardInput.Close();
        _holder?.WaitForExit();
        _holder?.Dispose();
        Directory.Delete(_place);
    }

    private static Process? Start(params string[] command)
    {
        try
        {
            return Process.Start(
                new ProcessStartInfo(command[0], command[1..])
                {
                    UseShellExecute = false,
                    RedirectStandardInput = true,
                    RedirectStandardError = true,
                    RedirectStandardOutput = true,
                }
            );
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return null;
        }
    }

    // The stored options of the mount name users that a namespace does not have.
    // It tries again, because a program that another test is starting holds a copy of each open file for a moment.
    private void Remount(string options) =>
        Assert.NotEqual(
            0,
            Enumerable.Range(1, 200).FirstOrDefault(_ => Run("mount", "--options-mode", "ignore", "-o", $"remount,{options}", _place) == 0)
        );

    // The holder ends with its input, so also when this process is killed.
    private bool TryHoldNamespace()
    {
        _holder = Start("unshare", "--user", "--map-root-user", "--mount", "sh", "-c", "echo ready; read -r _");
        return _holder?.StandardOutput.ReadLine() == "ready";
    }

    private int Run(params string[] command)
    {
        string[] entering = _holder is null ? [] : ["nsenter", "--target", $"{_holder.Id}", "--user", "--mount", "--preserve-credentials"];
        using var process = Start([.. entering, .. command]);
        process?.WaitForExit();
        return process?.ExitCode ?? -1;
    }
}
