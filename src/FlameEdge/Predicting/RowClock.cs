using System.Globalization;
using FlameEdge.Data.Code;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Predicting;

/// <summary>Reads a row's time for the calendar features of a model, by the rules for a file with this one row. Thread-safe.</summary>
internal sealed class RowClock(DataDescription description)
{
    private readonly DateOrder? _order = Enum.TryParse<DateOrder>(
        description.Features.FirstOrDefault(static feature => feature.IsCalendar)?.DateOrder,
        out var order
    )
        ? order
        : null;

    private readonly int[] _offsets = ClockOffsets.Of(description);

    /// <summary>The columns with the time: one, or a date and a time of day, or year, month and so on.</summary>
    public IReadOnlyList<string> Columns { get; } = description.Time ?? ["time"];

    /// <summary>Seconds since 1970 on the row's own clock. NaN if the time is missing, and null if the values are no clear time.</summary>
    /// <param name="values">An <see cref="RowValues.Unwrapped"/> value for each of <see cref="Columns"/>.</param>
    /// <exception cref="ArgumentException">The time has another UTC offset than the model has learned.</exception>
    public double? SecondsOf(ReadOnlySpan<object?> values) =>
        values switch
        {
            [DateTime { Kind: DateTimeKind.Unspecified } time] => SecondsOf(time, offset: null),
            [DateTime time] => SecondsOf(time, time.Kind == DateTimeKind.Utc ? TimeSpan.Zero : TimeZoneInfo.Local.GetUtcOffset(time)),
            [DateTimeOffset time] => SecondsOf(time.DateTime, time.Offset),
            [string and [_, _, _, _, '-', _, _, '-', ..] and var text]
                when DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) => SecondsOf(
                time.DateTime,
                time.Offset != TimeSpan.Zero || WrittenClock.IsMarkedUtc(text) ? time.Offset : null
            ),
            _ => SecondsOfCells([.. values.ToArray().Select(RowValues.CellOf).OfType<string>()]),
        };

    private double SecondsOf(DateTime time, TimeSpan? offset) =>
        Checked((time - DateTime.UnixEpoch).TotalSeconds, (int?)offset?.TotalMinutes);

    private double Checked(double seconds, int? offsetMinutes) =>
        offsetMinutes is { } minutes && !ClockOffsets.Fits(_offsets, minutes)
            ? throw Refusal(
                $"'{string.Join("' and '", Columns)}' is in {ClockOffsets.Text(minutes)}, but the model has learned the hour in "
                    + $"{ClockOffsets.Text(_offsets)}. Convert it with TimeZoneInfo.ConvertTime, or give the local time without an offset",
                "row"
            )
            : seconds;

    private static ArgumentException Refusal(string problem, string parameter) => new(problem, parameter);

    private double? SecondsOfCells(string[] cells)
    {
        if (cells.Length < Columns.Count)
        {
            return null;
        }

        var spec = new CsvSpec { Missing = description.Missing ?? [] };
        var missing = new MissingMarks(spec.Missing);
        if (Array.TrueForAll(cells, cell => missing.IsTextMissing(cell)))
        {
            return double.NaN;
        }

        try
        {
            var table = CsvTable.Of("the row", Columns, [(1, cells)], new(Columns, Columns, [], FindNumbers: false), spec);
            var stamps = TimeStamps.Of(table, Columns, _order);

            // A file warns if it guesses the order of day and month.
            var isGuessed = stamps.Guess is not null && stamps.Order != _order;
            return !isGuessed && WrittenClock.Of(table, Columns, stamps) is { Seconds: [not double.NaN and var seconds] } clock
                ? Checked(seconds, clock.Offsets is [var minutes] ? minutes : null)
                : null;
        }
        catch (DatasetException)
        {
            return null; // The caller names the column.
        }
    }
}
