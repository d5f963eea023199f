using System.Diagnostics;
using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Reading;

/// <summary>Learns the same rows from a csv file, from records and from dictionaries, in processes of their own that take turns.</summary>
internal static class RowsMemory
{
    private static readonly string[] s_ways = ["file", "records", "dictionaries"];

    /// <summary>Writes a table in Markdown with the median peak memory and time of each way.</summary>
    public static void Run(TextWriter output, int rows, int turns)
    {
        var folder = Directory.CreateTempSubdirectory("flameedge-").FullName;
        try
        {
            var path = Path.Combine(folder, "rows.csv");
            File.WriteAllLines(path, Rows(rows).Select(LineOf).Prepend("A,B,C,D,E,F,G,H,State"));
            output.WriteLine("| model | rows from | memory, MB | ratio | seconds | accuracy |");
            output.WriteLine("|---|---|---:|---:|---:|---:|");
            foreach (var kind in new[] { "softmax", "trees" })
            {
                var runs = Enumerable
                    .Range(0, turns)
                    .SelectMany(_ => s_ways)
                    .ToLookup(static way => way, way => Measure(way, kind, rows, path));
                double Median(string way, int figure) => runs[way].Select(run => run[figure]).Order().ElementAt(turns / 2);
                foreach (var way in s_ways)
                {
                    var ratio = Median(way, 0) / Median("file", 0);
                    output.WriteLine(
                        FormattableString.Invariant(
                            $"| {kind} | {way} | {Median(way, 0):0} | {ratio:0.00} | {Median(way, 1):0.0} | {Median(way, 2):0.0000} |"
                        )
                    );
                }
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Learns once, and writes the peak memory of the process in megabytes, the seconds and the accuracy.</summary>
    public static async Task RunOneAsync(string way, string kind, int rows, string path)
    {
        var start = Stopwatch.GetTimestamp();
        var model = new ModelSpec { Kind = kind, Trees = kind == "trees" ? 10 : null };
        var job = way switch
        {
            "file" => FlameEdgeJob.FromCsv([path], "State", model),
            "records" => FlameEdgeJob.FromRows(Rows(rows).ToAsyncEnumerable(), "State", new() { Model = model }),
            _ => FlameEdgeJob.FromRows(Rows(rows).Select(Named).ToAsyncEnumerable(), "State", new() { Model = model }),
        };
        using var result = await FlameEdgeJob.RunAsync(kind == "trees" ? job : job with { Rounds = job.Rounds with { Count = 2 } });
        using var process = Process.GetCurrentProcess();
        var seconds = Stopwatch.GetElapsedTime(start).TotalSeconds;
        Console.WriteLine(FormattableString.Invariant($"{process.PeakWorkingSet64 / 1e6} {seconds} {result.Accuracy}"));
    }

    private static double[] Measure(string way, string kind, int rows, string path)
    {
        string[] arguments = [typeof(RowsMemory).Assembly.Location, "rows", way, kind, rows.ToString(CultureInfo.InvariantCulture), path];
        var start = new ProcessStartInfo("dotnet", arguments) { UseShellExecute = false, RedirectStandardOutput = true };
        using var process = Process.Start(start)!; // It has started, or has thrown.
        var figures = process.StandardOutput.ReadToEnd().Split(' ');
        process.WaitForExit();
        return Array.ConvertAll(figures, static figure => double.Parse(figure, CultureInfo.InvariantCulture));
    }

    private static IEnumerable<Row> Rows(int count)
    {
        var random = new PortableRandom(1);
        double Next() => Math.Round(random.NextDouble() * 100, 2);
        for (var at = 0; at < count; at++)
        {
            var (a, b) = (Next(), Next());
            yield return new(a, b, Next(), Next(), Next(), Next(), Next(), Next(), a + b > 120 ? "worn" : "healthy");
        }
    }

    private static string LineOf(Row row) =>
        FormattableString.Invariant($"{row.A},{row.B},{row.C},{row.D},{row.E},{row.F},{row.G},{row.H},{row.State}");

    private static Dictionary<string, object?> Named(Row row) =>
        new(StringComparer.Ordinal)
        {
            ["A"] = row.A,
            ["B"] = row.B,
            ["C"] = row.C,
            ["D"] = row.D,
            ["E"] = row.E,
            ["F"] = row.F,
            ["G"] = row.G,
            ["H"] = row.H,
            ["State"] = row.State,
        };

    private sealed record Row(double A, double B, double C, double D, double E, double F, double G, double H, string State);
}
