using static TorchSharp.torch;

namespace Seams;

/// <summary>Scans of seams. A line of a file has the heights along a seam, a semicolon, and a 1 for each place with a defect.</summary>
internal sealed class Scans(string[] lines)
{
    public int Count => lines.Length;

    public static Scans Read(string path) => new(File.ReadAllLines(path));

    /// <summary>The last fifth of the scans is only scored.</summary>
    public (Scans Learned, Scans Held) Split() => (new(lines[..(Count * 4 / 5)]), new(lines[(Count * 4 / 5)..]));

    /// <summary>Shuffled batches, each [scans, 1, places].</summary>
    public IEnumerable<(Tensor Heights, Tensor Masks)> Batches(int size, int seed)
    {
        string[] order = [.. lines];
        new Random(seed).Shuffle(order);
        foreach (var batch in order.Select(line => line.Split(';')).Chunk(size))
        {
            float[] heights = [.. batch.SelectMany(scan => scan[0].Split(' ')).Select(float.Parse)];
            float[] masks = [.. batch.SelectMany(scan => scan[1]).Select(digit => digit == '1' ? 1f : 0f)];
            yield return (tensor(heights).view(batch.Length, 1, -1), tensor(masks).view(batch.Length, 1, -1));
        }
    }
}
