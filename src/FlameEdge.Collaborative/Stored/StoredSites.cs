using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Stored;

/// <summary>Opens the sites of a stored stream, and maps each worker to its site.</summary>
internal static class StoredSites
{
    /// <summary>The number of <c>site_3</c> is 3.</summary>
    public static int NumberOf(WorkerId worker) =>
        int.Parse(worker.Value.AsSpan(worker.Value.LastIndexOf('_') + 1), CultureInfo.InvariantCulture);

    /// <summary>The rows of one site of a stored stream.</summary>
    /// <param name="folder">Opens the stream and every file that it names.</param>
    /// <param name="stream">Path of <c>WORKLOAD-sN.json.gz</c>; its base lies beside it.</param>
    /// <param name="data">Folder of the data files.</param>
    /// <exception cref="DatasetException">A file is missing or broken, or the stream has no such site.</exception>
    public static StoredBatches Open(DataFolder folder, string stream, string data, int site)
    {
        var workload = StreamFiles.Workload(folder, stream);
        var pointed = Load(folder, stream, data, workload);
        return site < pointed.Base.Sites.Count
            ? new StoredBatches(pointed, workload, site)
            : throw new DatasetException(
                $"{stream} has {pointed.Base.Sites.Count} sites, there is no site {site}; give the role 'replica: {pointed.Base.Sites.Count}'"
            );
    }

    private static StreamData Load(DataFolder folder, string stream, string data, StreamWorkload workload)
    {
        try
        {
            var files = StreamFiles.Base(folder, Path.Combine(Path.GetDirectoryName(stream)!, workload.Base)); // A file has a folder.
            return new StreamData(files, StreamRows.Load(folder, data, files.Dataset, files.Files, files.ClassNames, files.Seed));
        }
        catch (DatasetException error)
        {
            // These file names are content of the stream, so the message for other machines leaves them out.
            throw new DatasetException(error.Message, error)
            {
                ForOthers = $"{stream}: a file that this stream names cannot be read; the log of the gateway says which and why",
            };
        }
    }
}
