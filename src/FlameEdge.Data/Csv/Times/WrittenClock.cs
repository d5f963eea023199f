using System.Text.RegularExpressions;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Times;

/// <summary>The times of a file as it writes them, without their offsets. A shift starts at 06:00 in summer and in winter.</summary>
/// <param name="Seconds">Seconds since 1970 on that clock for each row; NaN if the row has no time.</param>
/// <param name="IsUtc">True if the file shows that its times are in UTC.</param>
/// <param name="Order">The order in dates such as 3/4/2026; null for other forms.</param>
internal sealed partial record WrittenClock(double[] Seconds, bool IsUtc = false, DateOrder? Order = null)
{
    private const int PartsOfDate = 3;

    // The start of the year 9999.
    private const double LastSecond = 253_370_764_800;

    private static readonly string[] s_utc = ["Z", "UTC", "(UTC)", "GMT", "+00:00", "+0000", "+00"];

    /// <summary>The distinct UTC offsets of the times, in minutes; empty if no time has one.</summary>
    public IReadOnlyList<int> Offsets { get; init; } = [];

    /// <summary>Reads the clock; null if the times have no date, such as seconds since a start.</summary>
    /// <param name="stamps">The times in these columns.</param>
    /// <param name="zone">The zone to which times with an offset are converted; null to take them as they are written.</param>
    public static WrittenClock? Of(CsvTable table, IReadOnlyList<string> columns, TimeStamps stamps, TimeZoneInfo? zone = null)
    {
        if (TimeStamps.AreTexts(table, columns))
        {
            return OfTexts(table, columns, stamps, zone);
        }

        if (columns is not [var only] || table.Numbers(only) is not { } numbers)
        {
            return columns.Count >= PartsOfDate ? new(stamps.Seconds) : null;
        }

        var clock = TimeNumbers.ClockOf(numbers.Values.ToArray());
        return clock is { IsUtc: true } && zone is not null ? clock.Shifted(Enumerable.Repeat(0.0, clock.Seconds.Length), zone) : clock;
    }

    /// <summary>Reads the clock of a file to predict.</summary>
    /// <exception cref="DatasetException">The times have no dates, or have other offsets than the model has learned.</exception>
    public static WrittenClock For(DataDescription model, CsvTable table, IReadOnlyList<string> columns, TimeStamps stamps)
    {
        var clock = Of(table, columns, stamps, model.Zone) ?? throw Lack(table, columns);
        var learned = ClockOffsets.Of(model);
        if (clock.Offsets.All(offset => ClockOffsets.Fits(learned, offset, isOfZone: model.Zone is not null)))
        {
            return clock;
        }

        var own = model.Zone is { } zone ? $"in {zone.Id} its times are" : "its times are";
        throw SourceFile.Fault(
            table.Path,
            $"{own:shown} in {ClockOffsets.Text(clock.Offsets):shown}, "
                + $"but the model has learned the hour in {ClockOffsets.Text(learned):shown}; "
                + $"name the zone of the training files with --time-zone, or timeZone in C#. "
                + $"For a site in another zone, write its local times without an offset"
        );
    }

    /// <summary>True if the text of a time ends with a name of UTC, or with an offset of 0.</summary>
    public static bool IsMarkedUtc(string text)
    {
        foreach (var mark in s_utc)
        {
            if (IsMarked(text, mark))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The error for times without a date.</summary>
    public static DatasetException Lack(CsvTable table, IReadOnlyList<string> columns) =>
        SourceFile.Fault(
            table.Path,
            $"column '{string.Join("' and '", columns):shown}' holds no dates with a year, so hour and weekday are not known; "
                + $"write times like 2025-01-31 14:05, or learn without 'calendar'"
        );

    /// <summary>The feature for a word under <c>calendar</c>, with the form of this clock.</summary>
    public DescribedFeature Feature(string part) => CalendarFeatures.Of(part) with { IsUtc = IsUtc, DateOrder = Order?.ToString() };

    /// <summary>A warning if only the file or only the model has UTC, and no offset shows whether the clocks differ.</summary>
    public IEnumerable<DataText> Differences(DataDescription model, CsvTable table)
    {
        var isLearnedUtc = model.Features.Any(static feature => feature.IsUtc);
        var isSettled = Offsets.Count > 0 && (model.Zone is not null || Offsets.All(ClockOffsets.Of(model).Contains));
        if (isLearnedUtc != IsUtc && !isSettled && table.Count > 0)
        {
            var remedy = Offsets.Count > 0 ? "name the zone of the training files with --time-zone" : "write the times as in training";
            yield return $"{table.Name:shown}: its times are {NameOf(IsUtc):shown}, and the model learned from times that are "
                + $"{NameOf(isLearnedUtc):shown}. If these clocks differ, the predictions are wrong: {remedy:shown}.";
        }

        static string NameOf(bool isUtc) => isUtc ? "in UTC" : "local";
    }

    private static WrittenClock? OfTexts(CsvTable table, IReadOnlyList<string> columns, TimeStamps stamps, TimeZoneInfo? zone)
    {
        TextColumn[] texts = [.. columns.Select(table.Texts).OfType<TextColumn>()];
        var cells = Enumerable.Range(0, table.Count).Select(row => TimeStamps.TextOf(texts, row, stamps.Clock));
        var times = cells.Where((_, row) => double.IsFinite(stamps.Seconds[row]));
        if (times.Select(text => TimeTexts.Plain(text, stamps.AreRanges).Text).FirstOrDefault() is not { } first)
        {
            return new(stamps.Seconds);
        }

        // .NET completes a time without a date or a year from today's date.
        if (!DateWithYear().IsMatch(first))
        {
            return null;
        }

        var clock = new WrittenClock(stamps.Seconds, times.All(IsMarkedUtc), TimeTexts.WithDayFirst(first) is null ? null : stamps.Order);
        var hasNoOffset = stamps.AreIso && !Array.Exists(texts, static column => column.Distinct.Any(static text => text.EndsWith('Z')));
        return hasNoOffset
            ? clock
            : clock.Shifted(
                cells.Select(text => stamps.OffsetOf(text) is var offset && (offset != 0 || IsMarkedUtc(text)) ? offset : double.NaN),
                zone
            );
    }

    // Moves times in UTC by their offsets in seconds, or to the zone. A row without an offset has NaN, and stays as it is written.
    private WrittenClock Shifted(IEnumerable<double> written, TimeZoneInfo? zone)
    {
        double[]? shifted = null;
        SortedSet<int> offsets = [];
        foreach (var (row, own) in written.Index().Where(one => !double.IsNaN(one.Item) && double.IsFinite(Seconds[one.Index])))
        {
            var offset = zone?.GetUtcOffset(DateTimeOffset.UnixEpoch.AddSeconds(Math.Clamp(Seconds[row], 0, LastSecond))).TotalSeconds
                ?? own;
            offsets.Add((int)Math.Clamp(offset / 60, -ClockOffsets.MaxMinutes, ClockOffsets.MaxMinutes));
            if (offset != 0)
            {
                shifted ??= [.. Seconds];
                shifted[row] += offset;
            }
        }

        return this with
        {
            Seconds = shifted ?? Seconds,
            Offsets = [.. offsets],
        };
    }

    // MEZ ends with Z too.
    private static bool IsMarked(string text, string mark) =>
        text.EndsWith(mark, StringComparison.Ordinal) && !(mark == "Z" && text is [.., >= 'A' and <= 'Z', _]);

    [GeneratedRegex(
        "(?<![0-9:])[0-9]{1,4}[./ -]{1,2}([0-9]{1,2}|[A-Za-z]{3,9})[./ -]{1,2}[0-9]{1,4}(?![0-9:])|(?<![0-9.])(19|20)[0-9]{2}(?![0-9])",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex DateWithYear();
}
