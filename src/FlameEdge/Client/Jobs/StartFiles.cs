using System.Buffers;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Running;
using FlameEdge.State;

namespace FlameEdge.Client.Jobs;

/// <summary>Makes the result of an own loop whole. The fleet has only hashes of its frozen base, so that comes from a local file.</summary>
/// <remarks>A submission notes the file's path in the user's folder. In the job, the path would change the job's identity.</remarks>
/// <param name="notes">The folder of these notes; null for none.</param>
internal sealed class StartFiles(string? notes)
{
    /// <summary>So many notes stay, those of the latest submissions.</summary>
    public const int MaxNotes = 100;

    /// <summary>The notes of this user. A user of a service may have no home folder.</summary>
    public static StartFiles OfUser { get; } =
        new(
            Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify)
                is [_, ..] folder
                ? Path.Combine(folder, "flame-edge", "start-files")
                : null
        );

    /// <summary>Notes which file has a base. Without a writable folder of the user, nothing is noted.</summary>
    /// <param name="hashes">The base, as the text under <see cref="OmittedTensors.Key"/>.</param>
    public void Remember(string hashes, string path)
    {
        try
        {
            if (NoteOf(hashes) is { } note)
            {
                var folder = Directory.CreateDirectory(Path.GetDirectoryName(note)!); // A note is always in a folder.
                var others = folder.GetFiles().Where(file => file.Name != Path.GetFileName(note));
                foreach (var old in others.OrderByDescending(static file => file.LastWriteTimeUtc).Skip(MaxNotes - 1))
                {
                    DurableFile.TryDelete(old.FullName);
                }

                DurableFile.Write(note, new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(Path.GetFullPath(path))));
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or StateException)
        {
            // The job does not need the note. Write reports a result that stays without its base.
        }
    }

    /// <summary>Writes fetched weights with their base, from the submitted file or from a copy in <paramref name="folder"/>.</summary>
    /// <returns>A note for the user if the file lacks the base; null if it is whole.</returns>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public string? Write(string path, ReadOnlyMemory<byte> weights, string folder)
    {
        var bytes = MemoryMarshal.TryGetArray(weights, out var array) ? array : new(weights.ToArray());
        using var fetched = new TensorFile(new MemoryStream(bytes.Array ?? [], bytes.Offset, bytes.Count, writable: false));
        var metadata = fetched.Header.Metadata;
        var hashes = metadata.ContainsKey(TensorHeader.FrozenKey) ? OmittedTensors.Of(fetched.Header) : [];
        var copy = Path.GetFullPath(Path.Combine(folder, RunLoops.StartFile));
        string?[] places = hashes.Count == 0 ? [] : [copy, Remembered(metadata[OmittedTensors.Key])];
        if (Array.Find(places, place => place is not null && Has(place, hashes)) is { } start)
        {
            PendingFile.Write(path, target => Join(fetched, start, hashes, target));
            return null;
        }

        DurableFile.Write(path, new ReadOnlySequence<byte>(weights));
        return hashes.Count == 0
            ? null
            : $"{Path.GetFileName(path)} lacks the frozen base, because the job's first weights are not on this machine; "
                + $"copy them to {copy} and fetch again, or load the file into a network that has the base";
    }

    private string? NoteOf(string hashes) =>
        notes is null ? null : Path.Combine(notes, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(hashes))));

    private string? Remembered(string hashes)
    {
        try
        {
            return NoteOf(hashes) is { } note ? File.ReadAllText(note) : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static bool Has(string path, Dictionary<string, string> hashes)
    {
        try
        {
            using var file = File.Exists(path) ? WeightFiles.Open(path, DataFolder.Everywhere) : null;
            var equal = file?.Header.Entries.Count(entry =>
                hashes.TryGetValue(entry.Name, out var hash) && OmittedTensors.HashOf(file, entry) == hash
            );
            return equal == hashes.Count;
        }
        catch (ModelMismatchException)
        {
            return false;
        }
    }

    private static void Join(TensorFile fetched, string start, Dictionary<string, string> hashes, Stream target)
    {
        using var first = WeightFiles.Open(start, DataFolder.Everywhere);
        List<(TensorFile File, TensorEntry Entry)> parts =
        [
            .. first.Header.Entries.Where(entry => hashes.ContainsKey(entry.Name)).Select(entry => (first, entry)),
            .. fetched.Header.Entries.Where(entry => !hashes.ContainsKey(entry.Name)).Select(entry => (fetched, entry)),
        ];
        var sources = parts.ToDictionary(static part => part.Entry.Name, StringComparer.Ordinal);
        var metadata = fetched.Header.Metadata.Where(static text => text.Key != OmittedTensors.Key).ToDictionary(StringComparer.Ordinal);
        var header = TensorHeader.Aligned(parts.Select(static part => part.Entry), metadata);
        target.Write(header.ToBytes());
        foreach (var (file, entry) in header.Entries.Select(entry => sources[entry.Name]))
        {
            file.CopyTo(entry, target);
        }
    }
}
