using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>Builds the notes that people should read before they trust a recording's alarms.</summary>
internal static class RecordingRemarks
{
    private static readonly TimeSpan s_enough = TimeSpan.FromDays(2);

    /// <summary>A line for each thing that was left out or assumed.</summary>
    public static IEnumerable<string> Of(RecordedRows rows, RecordingOptions options) =>
        rows.Notes.Concat(OfTimes(rows, options)).Concat(OfRepeats(rows, options)).Concat(OfValues(rows)).Concat(OfLengths(rows));

    /// <summary>Some names, and how many more there are.</summary>
    public static string ListOf(IEnumerable<string> names) => names.ToList() is [_, ..] all ? ShortList.Of(all) : "none";

    /// <summary>The note for a file whose dates can be read in two ways.</summary>
    public static string GuessOf(string file, RecordedTimes times) =>
        $"{file}: the dates do not show which number is the month, and {times.Guess}. "
        + "If that is wrong, add --time-format, such as 'dd/MM/yyyy HH:mm' or 'MM/dd/yyyy HH:mm'.";

    private static IEnumerable<string> OfTimes(RecordedRows rows, RecordingOptions options)
    {
        foreach (var file in rows.Files.Where(static file => file.Times.Guess is not null))
        {
            yield return GuessOf(file.Name, file.Times);
        }

        if (rows.Files.Where(static file => file.Times.AreSeconds).ToList() is [_, ..] counted)
        {
            yield return $"{NamesOf(counted)}: the times are not dates. They count as seconds since 1970-01-01.";
        }

        if (options.Zone is null && rows.Files.Where(static file => file.Times.IsLocal).ToList() is [_, ..] local)
        {
            yield return $"{NamesOf(local)}: the times name no zone, and count as UTC. "
                + $"For local times add --time-zone, such as {ZoneNames.Example}.";
        }
    }

    private static IEnumerable<string> OfRepeats(RecordedRows rows, RecordingOptions options)
    {
        var joined = rows.Files.GroupBy(static file => RecordingFile.DeviceOf(file.Path)).Where(static files => files.Count() > 1).ToList();
        if (options.Device is null && joined.Count > 0)
        {
            yield return $"Files with the same name count as one device: {ListOf(joined.Select(static files => files.Key))}.";
        }

        if (rows.Repeats > 0)
        {
            yield return $"Rows that repeat the time and all values of another row are left out: {rows.Repeats}.";
        }

        if (rows.Devices.Sum(static device => device.SameTimes) is > 0 and var same)
        {
            yield return $"Rows with the time of another row and other values are played in the order of the file: {same}.";
        }
    }

    private static IEnumerable<string> OfValues(RecordedRows rows)
    {
        var counts = rows
            .AllFields.Select((name, field) => (Name: name, Values: rows.Devices.Sum(device => device.Values[field])))
            .ToList();
        if (counts.FindAll(static field => field.Values == 0) is [_, ..] empty)
        {
            yield return $"These columns have no value: {ListOf(empty.Select(static field => $"'{field.Name}'"))}.";
        }

        if (counts.FindAll(field => field.Values > 0 && field.Values < rows.Count) is [_, ..] partial)
        {
            var missing = partial.OrderBy(static field => field.Values).Select(field => $"{rows.Count - field.Values} of '{field.Name}'");
            yield return $"Values are missing, and are neither judged nor learned: {ListOf(missing)}.";
        }
    }

    private static IEnumerable<string> OfLengths(RecordedRows rows)
    {
        if (rows.Devices.Where(static device => device.Last - device.First < s_enough).ToList() is [_, ..] brief)
        {
            yield return $"Shorter than two days: "
                + $"{ListOf(brief.Select(static one => $"{one.Name} ({TimeWords.Of(one.Last - one.First)})"))}. "
                + "The monitor learns for a day before its first alarm, so play a longer recording.";
        }

        foreach (var device in rows.Devices.Where(static device => device.LongestGap.Length > DeviceTurns.ForgottenAfter))
        {
            var (length, from) = device.LongestGap;
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"{device.Name} has no row for {TimeWords.Of(length)} after {from:yyyy-MM-dd}. "
            ) + $"After {TimeWords.Of(DeviceTurns.ForgottenAfter)} of silence the monitor forgets a device, and learns it anew.";
        }
    }

    private static string NamesOf(IEnumerable<RecordingFile> files) => ListOf(files.Select(static file => file.Name));
}
