using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Collaborative.Stored;

/// <summary>The rows that streams refer to, numbered across their files and normalised according to the streams' description.</summary>
/// <remarks>Immutable; safe to share between runs.</remarks>
internal sealed class StreamRows(IReadOnlyList<int> shape, float[][] rows, int[] labels)
{
    private readonly int _width = shape.Aggregate(1, (product, size) => product * size);

    /// <summary>Dimensions of one row.</summary>
    public IReadOnlyList<int> SampleShape => shape;

    /// <summary>The number of rows. The index row + <see cref="Count"/> is the same row after a concept shift.</summary>
    public int Count => rows.Length;

    /// <summary>Returns the owner of a row: a user, station, machine or file.</summary>
    public required Func<int, int> Owner { get; init; }

    /// <summary>
    /// Returns the month of a row, counted from year 0. Null if the row has no time, or has an empty field and is never used.
    /// </summary>
    public Func<int, int?> Month { get; init; } = _ => null;

    /// <summary>Returns a row's measured value, if the classes are bands of a value.</summary>
    public Func<int, float>? Value { get; init; }

    /// <summary>Applies the concept shift to the features of a row. The label stays the same.</summary>
    public required Action<Span<float>> Shift { get; init; }

    /// <summary>The class of a row.</summary>
    public int Label(int row) => labels[row % Count];

    /// <summary>The features of <paramref name="wanted"/>: [rows, features].</summary>
    public float[] Features(IReadOnlyList<int> wanted)
    {
        var features = new float[wanted.Count * _width];
        for (var i = 0; i < wanted.Count; i++)
        {
            var to = features.AsSpan(i * _width, _width);
            rows[wanted[i] % Count].CopyTo(to);
            if (wanted[i] >= Count)
            {
                Shift(to);
            }
        }

        return features;
    }

    /// <summary>The classes of <paramref name="wanted"/>.</summary>
    public int[] Labels(IReadOnlyList<int> wanted) => [.. wanted.Select(Label)];

    /// <summary>Loads the rows for streams that the local user has named. The files may be in any folder.</summary>
    /// <exception cref="DatasetException">The dataset is unknown, or a file missing or broken.</exception>
    public static StreamRows Load(string data, string dataset, IReadOnlyList<string> files, IReadOnlyList<string> classes, int seed) =>
        Load(DataFolder.Everywhere, data, dataset, files, classes, seed);

    /// <summary>Loads the rows of a dataset from the folder <paramref name="data"/>.</summary>
    /// <param name="folder">Opens the files. Their names may come from outside.</param>
    /// <param name="data">The folder to which the file names are relative.</param>
    /// <param name="files">Files in the order in which their rows are numbered.</param>
    /// <param name="classes">Names of the classes, in order.</param>
    /// <param name="seed">The seed for generated data. Files ignore it.</param>
    /// <exception cref="DatasetException">The dataset is unknown, or a file missing or broken.</exception>
    public static StreamRows Load(
        DataFolder folder,
        string data,
        string dataset,
        IReadOnlyList<string> files,
        IReadOnlyList<string> classes,
        int seed
    )
    {
        string[] paths = [.. files.Select(file => Path.Combine(data, file))];
        return dataset switch
        {
            "digits" => ImageRows.Digits(folder, paths[0]),
            "mnist" => ImageRows.Mnist(folder, paths),
            "wisdm-har" => ActivityRows.Load(folder, paths[0], classes),
            "beijing-air" or "beijing-air-bands" => AirRows.Load(folder, paths),
            "sensors" => SensorRows.Generate((ulong)seed),
            _ => throw DatasetException.Of(
                $"streams of '{dataset}' cannot be read; use one of digits, mnist, wisdm-har, beijing-air, beijing-air-bands and sensors"
            ),
        };
    }
}
