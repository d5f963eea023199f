using System.Formats.Tar;
using System.IO.Compression;
using Xunit;

namespace FlameEdge.Testing;

/// <summary>What a release stored before it was killed, from the folder <c>release</c> of the reference data.</summary>
public static class ReleasedFolder
{
    /// <summary>Copies the files of such a folder, and unpacks its state beside them.</summary>
    public static TemporaryFolder Unpack(string name)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var folder = new TemporaryFolder();
        foreach (var file in Directory.EnumerateFiles(SharedData.Path("release", name)))
        {
            File.Copy(file, folder[Path.GetFileName(file)]);
        }

        using var state = new GZipStream(File.OpenRead(folder["state.tar.gz"]), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(state, folder.Path, overwriteFiles: false);
        return folder;
    }
}
