using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>What all checks cost for a window of 40 values, with the ends of the days.</summary>
internal static class DetectorSpeed
{
    private const int Values = 40;
    private const int Days = 31;
    private const int FirstDays = 7;
    private const int WindowsOfDay = 8640;

    /// <summary>Writes a table: the median of the days from the eighth on.</summary>
    public static void Run(TextWriter output)
    {
        output.WriteLine("| window of 40 values | µs of processor time | bytes allocated | stored state, kB |\n|---|---:|---:|---:|");
        Measure(output, "8 fields with the default features", new() { Fields = FieldsOf(8) });
        Measure(output, "40 fields with `mean`", new() { Fields = FieldsOf(Values), Features = ["mean"] });
    }

    private static List<string> FieldsOf(int count) => [.. Enumerable.Range(0, count).Select(static field => $"f{field}")];

    private static void Measure(TextWriter output, string name, TelemetrySettings dataset)
    {
        var detectors = new DetectorEnsemble(MonitorRules.Of(new(), dataset), null, TimeSpan.Zero);
        var random = new PortableRandom(1);
        var days = new List<(double Microseconds, long Bytes)>();
        for (var day = 0; day < Days; day++)
        {
            HistoryRow[] rows = [.. Enumerable.Range(day * WindowsOfDay, WindowsOfDay).Select(window => RowOf(window, random))];
            var began = Environment.CpuUsage.TotalTime;
            Take(detectors, rows.AsSpan(0, 1));
            var allocated = GC.GetAllocatedBytesForCurrentThread();
            Take(detectors, rows.AsSpan(1));
            allocated = GC.GetAllocatedBytesForCurrentThread() - allocated;
            days.Add(((Environment.CpuUsage.TotalTime - began).TotalMicroseconds / WindowsOfDay, allocated / WindowsOfDay));
            detectors.Baseline.Fit(rows, TimeSpan.FromDays(day + 1));
        }

        var middle = days.Skip(FirstDays).Order().ElementAt((Days - FirstDays) / 2);
        var state = detectors.Checks.Save()?.Length / 1000;
        output.WriteLine(FormattableString.Invariant($"| {name} | {middle.Microseconds:0.0} | {middle.Bytes} | {state} |"));
    }

    private static void Take(DetectorEnsemble detectors, ReadOnlySpan<HistoryRow> rows)
    {
        foreach (var row in rows)
        {
            detectors.Take(row.Values, [], row.Time - DateTimeOffset.UnixEpoch, row.Time);
            detectors.Tick(row.Time - DateTimeOffset.UnixEpoch);
        }
    }

    private static HistoryRow RowOf(int window, PortableRandom random)
    {
        var load = random.Uniform(0, 10);
        float[] values = [.. Enumerable.Range(0, Values).Select(_ => (float)(load + random.NextDouble()))];
        return new(DateTimeOffset.UnixEpoch + (TimeSpan.FromDays(1) / WindowsOfDay * window), values, false);
    }
}
