using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Tests;

/// <summary>The three presses of samples/three-machines, read by hand.</summary>
internal static class Presses
{
    public static string Folder { get; } = Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

    public static string[] Files { get; } = Directory.GetFiles(Folder, "press-*.csv");

    /// <summary>The last fifth of each class in a file, rounded down: rows that the job does not learn from.</summary>
    public static IEnumerable<Dictionary<string, object?>> HeldOut(string file) =>
        Rows(file).GroupBy(static row => row["state"]).SelectMany(static rows => rows.TakeLast(rows.Count() / 5));

    /// <summary>The rows of a file by the names of its columns.</summary>
    public static IEnumerable<Dictionary<string, object?>> Rows(string file, int firstRow = 2) // Below names and units.
    {
        var lines = File.ReadAllLines(file);
        var names = lines[0].Split(',');
        return lines
            .Skip(firstRow)
            .Select(line => names.Zip(line.Split(',')).ToDictionary(static cell => cell.First, static cell => Value(cell.Second)));
    }

    // A failed reading stands there in words.
    private static object? Value(string text) =>
        text is "" or "Bad Input" ? null
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number
        : text;
}
