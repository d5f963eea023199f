using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Reads a CSV file of known faults, with the columns <c>device</c>, <c>from</c>, <c>to</c> and <c>what</c>.</summary>
internal static class FaultFile
{
    private const string Device = "device",
        From = "from",
        To = "to",
        What = "what";

    /// <summary>
    /// Reads the faults. A fault without a device applies to every device. An end date without a time means the end of that day.
    /// </summary>
    /// <param name="devices">The recording's devices.</param>
    /// <param name="zone">The zone of times that name none; null for UTC.</param>
    /// <param name="notes">Receives notes on the assumptions made.</param>
    /// <param name="encoding">The file's encoding; null for UTF-8.</param>
    /// <exception cref="DatasetException">The file is broken, or a fault has no time or ends before it begins.</exception>
    public static IReadOnlyList<KnownFault> Read(
        string path,
        IReadOnlyList<string> devices,
        TimeZoneInfo? zone,
        ICollection<string> notes,
        string? encoding = null
    )
    {
        var columns = new CsvColumns([From, To], [Device, From, To, What], [], FindNumbers: false);
        var table = CsvTable.Read(DataFolder.Everywhere, path, columns, new() { Encoding = encoding });
        if (Array.Find([From, To], column => !table.Has(column)) is { } lacking)
        {
            throw SourceFile.Fault(path, $"there is no column '{lacking:shown}'; the file needs the header device,from,to,what");
        }

        if (table.Count == 0)
        {
            return [];
        }

        var starts = TimesOf(table, From, zone, notes);
        var ends = TimesOf(table, To, zone, notes);
        var faults = new List<KnownFault>();
        for (var row = 0; row < table.Count; row++)
        {
            var end = IsDay(TextOf(table, To, row), ends[row].Shown) ? ends[row].Utc.AddDays(1).AddTicks(-1) : ends[row].Utc;
            if (end < starts[row].Utc)
            {
                throw SourceFile.Fault(table.Place(row), "the fault ends before it begins; write times like 2025-01-31 14:05");
            }

            var named = TextOf(table, Device, row) is { Length: > 0 } name ? [name] : devices;
            faults.AddRange(named.Select(device => new KnownFault(device, starts[row].Utc, end, TextOf(table, What, row))));
        }

        return faults;
    }

    private static bool IsDay(string text, DateTimeOffset time) =>
        time.TimeOfDay == TimeSpan.Zero
        && !text.Contains(':', StringComparison.Ordinal)
        && (text.Length <= "yyyyMMdd".Length || !text.All(char.IsAsciiDigit));

    private static string TextOf(CsvTable table, string name, int row) =>
        table.Texts(name) is { } column ? column.Distinct[column.Code(row)] : string.Empty;

    private static (DateTimeOffset Shown, DateTimeOffset Utc)[] TimesOf(
        CsvTable table,
        string column,
        TimeZoneInfo? zone,
        ICollection<string> notes
    )
    {
        var times = new RecordedTimes(table, [column]);
        if (times.Guess is { } guess)
        {
            notes.Add($"{table.Name}: in column '{column}', {guess}. If that is wrong, write dates like 2025-01-31.");
        }

        return
        [
            .. times
                .Of(table)
                .Select(
                    (time, row) =>
                        time is { } shown
                            ? (shown, times.IsLocal && zone is not null ? new LocalTimes(zone).ToUtc(shown) : shown)
                            : throw SourceFile.Fault(
                                table.Place(row),
                                $"column '{column:shown}' holds no time; write one like 2025-01-31 14:05"
                            )
                ),
        ];
    }
}
