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

    /// <summary>The columns with the time: one, or a date and a time of day, or year, month and so on.</summary>
    public IReadOnlyList<string> Columns { get; } = description.Time ?? ["time"];

    /// <summary>Seconds since 1970 on the row's own clock. NaN if the time is missing, and null if the values are no clear time.</summary>
    /// <param name="values">An <see cref="RowValues.Unwrapped"/> value for each of <see cref="Columns"/>.</param>
    public double? SecondsOf(ReadOnlySpan<object?> values) =>
        values switch
        {
            [DateTime time] => SecondsOf(time),
            [DateTimeOffset time] => SecondsOf(time.DateTime),
            [string and [_, _, _, _, '-', _, _, '-', ..] and var text]
                when DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) => SecondsOf(
                time.DateTime
            ),
            _ => SecondsOfCells([.. values.ToArray().Select(RowValues.CellOf).OfType<string>()]),
        };

    private static double SecondsOf(DateTime time) => (time - DateTime.UnixEpoch).TotalSeconds;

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
            return !isGuessed && WrittenClock.Of(table, Columns, stamps) is { Seconds: [not double.NaN and var seconds] } ? seconds : null;
        }
        catch (DatasetException)
        {
            return null; // The caller names the column.
        }
    }
}
