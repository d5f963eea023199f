using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.LiteDb;

/// <summary>Stores the documents from which a damaged database is rebuilt, each as a JSON file: <c>{collection}/{key}.json</c>.</summary>
internal sealed class ManifestFolder(string folder, DiskPulse? pulse)
{
    private const string Extension = ".json";
    private readonly Dictionary<string, StateChange> _late = new(StringComparer.Ordinal);

    /// <summary>Deletes the temporary files of interrupted writes.</summary>
    public void Sweep()
    {
        if (Directory.Exists(folder))
        {
            foreach (var leftover in Directory.EnumerateFiles(folder, "*.tmp", SearchOption.AllDirectories))
            {
                DurableFile.TryDelete(leftover);
            }
        }
    }

    /// <summary>Removes the manifests of rows that are about to be deleted. A manifest without its row would count as damage.</summary>
    /// <exception cref="IOException">The disk is read-only or fails.</exception>
    public void Remove(IEnumerable<StateChange> changes)
    {
        var removed = new List<string>();
        foreach (var path in changes.Select(PathOf))
        {
            _late.Remove(path);
            if (File.Exists(path))
            {
                BusyFile.Delete(path);
                removed.Add(path);
            }
        }

        foreach (var path in removed.DistinctBy(Path.GetDirectoryName))
        {
            DurableFile.FlushFolderOf(path);
        }
    }

    /// <summary>
    /// Writes the manifests of committed rows. If a write fails, a later commit repeats it; until then the older manifest remains.
    /// </summary>
    public void Keep(IEnumerable<StateChange> changes)
    {
        foreach (var change in changes)
        {
            _late[PathOf(change)] = change;
        }

        try
        {
            foreach (var (path, change) in _late.ToList())
            {
                Write(path, change);
                _late.Remove(path);
            }
        }
        catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
        {
            // The rows themselves are durable.
        }
    }

    /// <summary>Whether a row has a manifest.</summary>
    public bool Has(string collection, string key) => File.Exists(PathOf(new(collection, key, null)));

    /// <summary>Whether the manifest of a row is there and has the same content.</summary>
    public bool IsCurrent(StateChange row) =>
        Has(row.Collection, row.Key) && row.Document is { } document && document.Span.SequenceEqual(Read(PathOf(row)));

    private string PathOf(StateChange change) => Path.Combine(folder, change.Collection, Uri.EscapeDataString(change.Key) + Extension);

    private static void Write(string path, StateChange change)
    {
        if (change.Document is { } document)
        {
            DurableFile.CreateFolder(Path.GetDirectoryName(path)!);
            DurableFile.Write(path, new ReadOnlySequence<byte>(document));
        }
    }

    public IReadOnlyList<StateChange> ReadAll() =>
        !Directory.Exists(folder)
            ? []
            :
            [
                .. Directory
                    .EnumerateFiles(folder, "*" + Extension, SearchOption.AllDirectories)
                    .Select(path => new StateChange(
                        Path.GetFileName(Path.GetDirectoryName(path)!),
                        Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(path)),
                        Read(path)
                    )),
            ];

    // A file that the disk cannot read counts as a damaged one.
    private byte[] Read(string path)
    {
        try
        {
            using var step = pulse?.Begin();
            return File.ReadAllBytes(path);
        }
        catch (IOException error) when (DiskState.IsDefect(error))
        {
            return [];
        }
    }
}
