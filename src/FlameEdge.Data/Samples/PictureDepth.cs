using FlameEdge.Files;

namespace FlameEdge.Data.Samples;

/// <summary>Finds how many bits pictures of 16 bits use. Industrial cameras write 10 or 12, which would look almost black.</summary>
internal static class PictureDepth
{
    // So many files of each folder are examined.
    private const int Examined = 32;
    private static readonly int[] s_usual = [8, 10, 12, 14];

    /// <summary>The bits that hold the brightest value; null if that needs all 16, or if no picture has 16 bits.</summary>
    public static int? Of(DataFolder within, IEnumerable<ClassFolder> folders)
    {
        var peak = folders.SelectMany(folder => PeaksOf(within, folder)).DefaultIfEmpty().Max();
        return peak == 0 ? null : s_usual.Cast<int?>().FirstOrDefault(bits => peak < 1 << bits);
    }

    private static IEnumerable<int> PeaksOf(DataFolder within, ClassFolder folder)
    {
        // The reading of all files reports the damaged ones.
        var left = new LeftFiles(folder.Name);
        var count = Math.Min(folder.Files.Count, Examined);
        return Enumerable
            .Range(0, count)
            .Select(at => folder.Files[(int)((long)at * folder.Files.Count / count)])
            .SelectMany(file => left.Read<int[]>(within, file, stream => [PictureFile.PeakOf(file.Path, stream)]) ?? []);
    }
}
