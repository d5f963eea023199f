using System.Text;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>Plays made rows of one machine with the defaults of <c>flame-edge watch --file</c>. Times are days since a Monday.</summary>
internal static class MadeRecording
{
    /// <summary>The time of the first row.</summary>
    public static readonly DateTimeOffset Start = new(2026, 1, 5, 0, 0, 0, TimeSpan.Zero);

    /// <summary>Returns the alarms.</summary>
    /// <param name="valuesAt">Gives the row of a time.</param>
    /// <param name="answerAfter">The days after which each alarm is answered with <c>usual</c>; null for no answers.</param>
    public static async Task<IReadOnlyList<PlayedAlarm>> PlayAsync(
        string[] fields,
        double days,
        TimeSpan step,
        Func<double, double[]> valuesAt,
        double? answerAfter = null
    )
    {
        var dataset = new TelemetrySettings
        {
            Name = "d",
            Fields = [.. fields],
            Features = ["mean"],
            Window = new() { Samples = 1 },
        };
        var monitor = MonitorReading.Read(Encoding.UTF8.GetBytes("""[{"dataset":"d","alarm":{"acceptAfter":"24h"}}]""")).Monitors[0];
        var rows = Enumerable
            .Range(0, (int)(days / step.TotalDays))
            .Select(row => new RecordedRow(Start + (step * row), 0, valuesAt((step * row).TotalDays)));
        var replay = new Replay(new(dataset, monitor, ["a"]), Start, static _ => { }, static _ => { })
        {
            Shift = answerAfter is { } after ? new(TimeSpan.FromDays(after), [], new(step, TimeSpan.Zero)) : null,
        };
        return await replay.PlayAsync(rows, CancellationToken.None);
    }

    /// <summary>When an alarm was published.</summary>
    public static double Began(this PlayedAlarm alarm) => (alarm.From - Start).TotalDays;

    /// <summary>When an alarm ended.</summary>
    public static double Ended(this PlayedAlarm alarm) => (alarm.To - Start).TotalDays;

    /// <summary>A line for each alarm.</summary>
    public static string Lines(this IEnumerable<PlayedAlarm> alarms) =>
        string.Concat(
            alarms.Select(static alarm =>
                FormattableString.Invariant($"\n{alarm.Began():0.00} to {alarm.Ended():0.00}: {alarm.Why} {alarm.End?.Text}")
            )
        );
}
