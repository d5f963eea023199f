using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Collecting;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Benchmarks.Live;

/// <summary>The processor time from a burst's message to its row, with the copy of the message and all garbage collections.</summary>
internal static class BurstFigures
{
    private const int Sensors = 100;
    private const int BurstsInTurn = 500;

    // The first turns run while the code is compiled.
    private const int FirstTurns = 6;
    private const int Turns = 5;
    private const long StartMilliseconds = 1_772_409_600_000;

    private static ReadOnlySpan<byte> Dataset =>
        """
            [{ "name": "pumps", "filter": "plant/+/vib", "deviceLevel": 1, "timeField": "ts", "fields": ["x", "y", "z"], "rateHz": 12800,
               "window": { "samples": 8192 }, "features": ["mean", "std", "spectrum"], "classes": ["ok"], "label": { "otherwise": "ok" } }]
            """u8;

    /// <summary>Writes the median of the turns, in milliseconds for a burst. Returns false if a burst has made no row.</summary>
    /// <param name="file">On each line, the end of a message after its time.</param>
    public static bool Run(string file, TextWriter output)
    {
        var ends = Array.ConvertAll(File.ReadAllLines(file), Encoding.UTF8.GetBytes);
        var clock = new FakeTimeProvider();
        var intake = new TelemetryIntake(TelemetryReading.Read(Dataset.ToArray()).Sources[0], clock, Console.Error.WriteLine);
        var (sent, rows) = (0, 0);
        List<double> turns = [];
        while (turns.Count < FirstTurns + Turns)
        {
            var before = Environment.CpuUsage.TotalTime;
            for (var burst = 0; burst < BurstsInTurn; burst++, sent++)
            {
                clock.Advance(TimeSpan.FromMinutes(1) / Sensors);
                var time = StartMilliseconds + (sent * TimeSpan.MillisecondsPerMinute / Sensors);
                byte[] message = [.. Encoding.UTF8.GetBytes($"{{\"ts\":{time},"), .. ends[sent % ends.Length]];
                rows += intake.Take(new($"plant/pump-{sent % Sensors}/vib", message)).Count;
            }

            turns.Add((Environment.CpuUsage.TotalTime - before).TotalMilliseconds / BurstsInTurn);
        }

        output.WriteLine(FormattableString.Invariant($"{turns.Skip(FirstTurns).Order().ElementAt(Turns / 2):F3}"));
        return rows == sent;
    }
}
