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

    private static readonly string[] s_utc = ["Z", "UTC", "(UTC)", "GMT", "+00:00", "+0000", "+00"];

    /// <summary>Reads the clock; null if the times have no date, such as seconds since a start.</summary>
    /// <param name="stamps">The times in these columns.</param>
    public static WrittenClock? Of(CsvTable table, IReadOnlyList<string> columns, TimeStamps stamps) =>
        TimeStamps.AreTexts(table, columns) ? OfTexts(table, columns, stamps)
        : columns is [var only] && table.Numbers(only) is { } numbers ? TimeNumbers.ClockOf(numbers.Values.ToArray())
        : columns.Count >= PartsOfDate ? new(stamps.Seconds)
        : null;

    /// <summary>The error for times without a date.</summary>
    public static DatasetException Lack(CsvTable table, IReadOnlyList<string> columns) =>
        SourceFile.Fault(
            table.Path,
            $"column '{string.Join("' and '", columns):shown}' holds no dates with a year, so hour and weekday are not known; "
                + $"write times like 2025-01-31 14:05, or learn without 'calendar'"
        );

    /// <summary>The feature for a word under <c>calendar</c>, with the form of this clock.</summary>
    public DescribedFeature Feature(string part) => CalendarFeatures.Of(part) with { IsUtc = IsUtc, DateOrder = Order?.ToString() };

    /// <summary>A warning if a model's feature comes from another clock.</summary>
    public IEnumerable<DataText> Differences(DescribedFeature learned, CsvTable table)
    {
        if (learned.IsUtc != IsUtc && table.Count > 0)
        {
            yield return $"{table.Name:shown}: its times are {NameOf(IsUtc):shown}, and the model learned from times that are "
                + $"{NameOf(learned.IsUtc):shown}. If these clocks differ, the predictions are wrong: write the times as in training.";
        }

        static string NameOf(bool isUtc) => isUtc ? "in UTC" : "local";
    }

    private static WrittenClock? OfTexts(CsvTable table, IReadOnlyList<string> columns, TimeStamps stamps)
    {
        TextColumn[] texts = [.. columns.Select(table.Texts).OfType<TextColumn>()];
        var cells = Enumerable.Range(0, table.Count).Select(row => TimeStamps.TextOf(texts, row, stamps.Clock));
        var times = cells.Where((_, row) => double.IsFinite(stamps.Seconds[row]));
        if (times.Select(text => TimeTexts.Plain(text, stamps.AreRanges).Text).FirstOrDefault() is not { } first)
        {
            return new(stamps.Seconds);
        }

        // .NET completes a time without a date or a year from today's date.
        return DateWithYear().IsMatch(first)
            ? new(
                stamps.AreIso ? stamps.Seconds : [.. cells.Select((text, row) => stamps.Seconds[row] + stamps.OffsetOf(text))],
                times.All(static text => Array.Exists(s_utc, mark => IsMarked(text, mark))),
                TimeTexts.WithDayFirst(first) is null ? null : stamps.Order
            )
            : null;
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
