using System.Diagnostics;
using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;
using nietras.SeparatedValues;

namespace FlameEdge.Benchmarks.Reading;

/// <summary>
/// Reads a csv file with the product's loader and with the reader library alone, in processes of their own that take turns.
/// </summary>
internal static class ReadingFigures
{
    private const int Features = 10;

    /// <summary>Makes a file of so many rows, reads it and writes a table in Markdown.</summary>
    public static void Run(TextWriter output, int rows, int turns)
    {
        var path = Path.GetTempFileName();
        try
        {
            Make(path, rows);
            var loader = new List<Reading>();
            var library = new List<Reading>();
            for (var turn = 0; turn < turns; turn++)
            {
                loader.Add(Measure("loader", path));
                library.Add(Measure("library", path));
            }

            var size = new FileInfo(path).Length / 1e6;
            var features = rows * Features * sizeof(float) / 1e6;
            var memory = Median(loader.Select(run => run.Megabytes));
            output.WriteLine(
                "| file, MB | loader, MB per CPU second | first time | Sep alone | ratio | memory, MB | features, MB | ratio |"
            );
            output.WriteLine("|---:|---:|---:|---:|---:|---:|---:|---:|");
            output.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"| {size:0} | {size / Median(loader.Select(run => run.Again)):0} | "
                        + $"{size / Median(loader.Select(run => run.First)):0} | {size / Median(library.Select(run => run.Again)):0} | "
                        + $"{Median(library.Zip(loader, (other, own) => other.Again / own.Again)):0.00} | {memory:0} | {features:0} | "
                        + $"{memory / features:0.0} |"
                )
            );
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>
    /// Reads the file twice and writes the processor time of each in seconds, and in megabytes what the first added to the process at its
    /// largest.
    /// </summary>
    /// <param name="how"><c>loader</c>, or <c>library</c>, which parses the same numbers and keeps them.</param>
    /// <param name="path">The file.</param>
    public static void RunOne(string how, string path)
    {
        var before = Peak();
        var first = Seconds(how, path);
        var after = Peak();
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{first} {Seconds(how, path)} {(after - before) / 1e6}"));
    }

    private static long Peak()
    {
        using var process = Process.GetCurrentProcess();
        return process.PeakWorkingSet64;
    }

    private static double Seconds(string how, string path)
    {
        var before = Environment.CpuUsage.TotalTime;
        var count = how == "loader" ? Load(path) : Parse(path);
        return count > 0
            ? (Environment.CpuUsage.TotalTime - before).TotalSeconds
            : throw new InvalidOperationException($"{path} has no numbers");
    }

    private static void Make(string path, int rows)
    {
        var random = new PortableRandom(1);
        using var file = new StreamWriter(path);
        file.WriteLine(string.Concat(Enumerable.Range(0, Features).Select(column => $"sensor_{column},")) + "state");
        for (var row = 0; row < rows; row++)
        {
            for (var column = 0; column < Features; column += 2)
            {
                file.Write(
                    string.Create(CultureInfo.InvariantCulture, $"{random.NextDouble() * 100:0.0000},{random.NextDouble() * 1000:0.00},")
                );
            }

            file.WriteLine(row % 3 == 0 ? "worn" : "healthy");
        }
    }

    private static int Load(string path) =>
        new DatasetLoader()
            .Load(
                new DatasetSpec
                {
                    Id = new("machine"),
                    Source = new SourceSpec
                    {
                        Format = "csv",
                        Paths = [path],
                        Label = "state",
                    },
                }
            )
            .Features.Length;

    private static int Parse(string path)
    {
        using var reader = Sep.New(',').Reader().FromFile(path);
        List<float> values = [];
        foreach (var row in reader)
        {
            for (var column = 0; column < Features; column++)
            {
                values.Add((float)row[column].Parse<double>());
            }
        }

        return values.Count;
    }

    private static Reading Measure(string how, string path)
    {
        // A program that runs has a path.
        var start = new ProcessStartInfo(Environment.ProcessPath!) { RedirectStandardOutput = true, UseShellExecute = false };
        string[] own = Path.GetFileNameWithoutExtension(start.FileName) == "dotnet" ? [typeof(ReadingFigures).Assembly.Location] : [];
        foreach (var argument in own.Concat(["reading", how, path]))
        {
            start.ArgumentList.Add(argument);
        }

        using var process = Process.Start(start)!; // Started by name of a program, never by a document.
        var figures = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return process.ExitCode == 0
            ? Reading.Of([.. figures.Split(' ').Select(figure => double.Parse(figure, CultureInfo.InvariantCulture))])
            : throw new InvalidOperationException($"{how} ended with {process.ExitCode}");
    }

    private static double Median(IEnumerable<double> values) => values.Order().ElementAt(values.Count() / 2);

    /// <summary>What a process measured: seconds of the first reading and of the next, and memory.</summary>
    private sealed record Reading(double First, double Again, double Megabytes)
    {
        public static Reading Of(double[] figures) => new(figures[0], figures[1], figures[2]);
    }
}
