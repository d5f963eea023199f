using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Samples;

/// <summary>What is kept of each picture of a folder that can be decoded.</summary>
/// <param name="Bytes">The memory of all.</param>
internal sealed record DecodedPictures<T>(List<ClassFile> Files, List<T> Kept, long Bytes, IReadOnlyList<DataText> Warnings)
{
    // The arrays' headers, and the file's entry with its path.
    private const int BytesBesideValues = 256;

    /// <summary>What the folder shows about the worth of a model.</summary>
    public required DataConcerns Concerns { get; init; }

    /// <summary>Decodes all pictures. A damaged one is left out with a warning.</summary>
    /// <param name="bytesEach">The memory of what <paramref name="keep"/> makes of a picture's bytes.</param>
    /// <exception cref="DatasetException">No picture is left, one is beyond a limit, or they do not fit the memory.</exception>
    public static DecodedPictures<T> Of(
        DataFolder within,
        ClassFolder folder,
        PictureForm form,
        SampleUse use,
        long bytesEach,
        Func<byte[], T> keep
    ) => Of(within, folder, form, use, bytesEach, (path, stream) => keep(PictureFile.Read(path, stream, form)));

    /// <summary>Reads all pictures. A damaged one is left out with a warning.</summary>
    /// <param name="bytesEach">The memory of what <paramref name="read"/> returns.</param>
    /// <param name="read">Takes a file and its path. It throws <see cref="InvalidDataException"/> for a damaged one.</param>
    /// <exception cref="DatasetException">No picture is left, one is beyond a limit, or they do not fit the memory.</exception>
    public static DecodedPictures<T> Of(
        DataFolder within,
        ClassFolder folder,
        PictureForm form,
        SampleUse use,
        long bytesEach,
        Func<string, FileStream, T> read
    )
    {
        var left = new LeftFiles(folder.Name);
        var usable = folder.Usable(use, left);
        var bytes = usable.Count * (bytesEach + BytesBesideValues);
        ReadingBudget.Current.Hold(folder.Name, "samples", bytes);
        List<ClassFile> files = [];
        List<T> kept = [];
        foreach (var file in usable)
        {
            if (left.Read(within, file, stream => Tuple.Create(read(file.Path, stream))) is { } picture)
            {
                files.Add(file);
                kept.Add(picture.Item1);
            }
        }

        if (files.Count == 0)
        {
            throw left.NothingLeft();
        }

        var bits = use != SampleUse.Predicted && form.Bits is null ? PictureDepth.Of(within, [folder]) : null;
        DataText[] dark = bits is { } used
            ? [$"{left.Top:shown}: its pictures use only {used} of their 16 bits; write bits: {used} in the dataset."]
            : [];
        return new(files, kept, bytes, [.. left.Warnings, .. dark]) { Concerns = folder.ConcernsOf(files) with { UsedBits = bits } };
    }
}
