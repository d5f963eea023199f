using System.Globalization;
using System.IO.Compression;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>Rows in their order with a class each, scaled by their first thousand.</summary>
/// <param name="Rows">The features.</param>
/// <param name="Labels">The classes, from 0.</param>
/// <param name="Classes">Their names in the file.</param>
internal sealed record LabelledStream(float[][] Rows, int[] Labels, IReadOnlyList<string> Classes)
{
    private const int ScaledBy = 1000;
    private const double Largest = 10;

    /// <summary>Reads a CSV file without a head, packed or not: numbers, and the class as the last column.</summary>
    public static LabelledStream Read(string path)
    {
        using var file = File.OpenRead(path);
        using var text = new StreamReader(
            path.EndsWith(".gz", StringComparison.Ordinal) ? new GZipStream(file, CompressionMode.Decompress) : file
        );
        var rows = new List<float[]>();
        var names = new List<string>();
        while (text.ReadLine() is { } line)
        {
            var cells = line.Split(',');
            rows.Add(Array.ConvertAll(cells[..^1], cell => float.Parse(cell, CultureInfo.InvariantCulture)));
            names.Add(cells[^1]);
        }

        if (rows.Count == 0)
        {
            throw new InvalidDataException($"{path} is empty; it must hold a row of numbers and a class on each line");
        }

        return Of(rows, names);
    }

    /// <summary>Scales rows by their first thousand.</summary>
    public static LabelledStream Of(List<float[]> rows, List<string> names)
    {
        string[] classes = [.. names.Distinct().Order(StringComparer.Ordinal)];
        Scale(rows);
        return new([.. rows], [.. names.Select(name => Array.IndexOf(classes, name))], classes);
    }

    /// <summary>Every second row, from the first (0) or the second (1) on.</summary>
    public LabelledStream Half(int first) => Part(first, 2);

    /// <summary>One row of so many, from a first one on.</summary>
    public LabelledStream Part(int first, int of) =>
        this with
        {
            Rows = [.. Rows.Where((_, row) => row % of == first)],
            Labels = [.. Labels.Where((_, row) => row % of == first)],
        };

    /// <summary>The features of some rows, one after the other.</summary>
    public float[] Samples(IEnumerable<int> rows) => [.. rows.SelectMany(row => Rows[row])];

    private static void Scale(List<float[]> rows)
    {
        var count = Math.Min(ScaledBy, rows.Count);
        for (var feature = 0; feature < rows[0].Length; feature++)
        {
            var mean = rows.Take(count).Average(row => (double)row[feature]);
            var deviation = Math.Sqrt(rows.Take(count).Average(row => Math.Pow(row[feature] - mean, 2)) + 1e-9);
            foreach (var row in rows)
            {
                row[feature] = (float)Math.Clamp((row[feature] - mean) / deviation, -Largest, Largest);
            }
        }
    }
}
