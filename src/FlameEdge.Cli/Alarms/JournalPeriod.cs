using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Journal;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Alarms;

/// <summary>Reads the option <c>--since</c>.</summary>
internal static class JournalPeriod
{
    private static readonly string[] s_forms = ["yyyy-MM-dd", "yyyy-MM-dd HH:mm", "yyyy-MM-ddTHH:mmK", "yyyy-MM-ddTHH:mm:ssK"];

    /// <summary>Returns the start of the period.</summary>
    /// <exception cref="TopologyException">The text is no time of the last 400 days.</exception>
    public static DateTimeOffset Read(string text, TimeProvider time)
    {
        var now = time.GetUtcNow();
        if (Durations.TryParse(text, JournalArchive.Kept, out var length))
        {
            return now - length;
        }

        return
            DateTimeOffset.TryParseExact(text, s_forms, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out var start)
            && start < now
            && now - start <= JournalArchive.Kept
            ? start
            : throw new TopologyException($"--since '{text}' is no time of the last 400 days; write 8h, 7d, 400d or a date as YYYY-MM-DD");
    }
}
