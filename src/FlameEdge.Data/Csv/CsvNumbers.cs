using System.Runtime.InteropServices;
using FlameEdge.Data.Csv.Forecasts;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>
/// The selected rows that have a measured label, and the label values. These come from the row itself or from a later row.
/// </summary>
internal sealed class CsvNumbers
{
    private readonly SourceSpec _source;
    private readonly NumberValues[][] _values;

    // For each table and row, the rows that hold its label and its lagged values. Null means the row itself.
    private readonly int[]?[] _labelled;
    private readonly int[]?[][] _older;
    private readonly int[]?[] _lastWeek;

    private CsvNumbers(SourceSpec source, CsvTable[] tables, SelectedRows selected, TimeLine[] times)
    {
        _source = source;
        _values =
        [
            .. tables.Select(table => source.Numbers.Select(label => CsvFaults.RequireNumbers(table, label.Column).Values).ToArray()),
        ];
        _labelled =
        [
            .. tables.Select((table, at) => source.Ahead is { } ahead ? times[at].Shifted(ahead, Fitting(table, at, selected)) : null),
        ];
        _older = [.. tables.Select((_, at) => source.Lags.Select(lag => lag == TimeSpan.Zero ? null : times[at].Shifted(-lag)).ToArray())];
        _lastWeek = [.. tables.Select((_, at) => LastWeek.RowsOf(times.ElementAtOrDefault(at), source.Ahead))];
        var kept = new List<int>(selected.Count);
        var lost = new int[tables.Length];
        for (var i = 0; i < selected.Count; i++)
        {
            var (table, row) = selected[i];

            // A window takes the mean of the labels that it has.
            if (source.Window is not null || IsWhole(table, row))
            {
                kept.Add(i);
            }
            else
            {
                lost[table]++;
            }
        }

        Rows =
            kept.Count == selected.Count ? selected
            : kept.Count > 0 ? selected.Of(CollectionsMarshal.AsSpan(kept), tables)
            : throw NoRows(tables[0], times);
        Warnings = [.. tables.Select((table, at) => LostOf(table, lost[at], selected.CountOf(at))).OfType<DataText>()];
    }

    /// <summary>The selected rows that have all values.</summary>
    public SelectedRows Rows { get; }

    /// <summary>Warnings, one line each.</summary>
    public IReadOnlyList<DataText> Warnings { get; }

    /// <summary>Finds the values.</summary>
    /// <param name="source">Names the labels.</param>
    /// <param name="tables">Its files.</param>
    /// <param name="selected">The rows that the source selects.</param>
    /// <param name="times">The time line of each file; empty if no other row matters.</param>
    /// <exception cref="DatasetException">A label is missing or holds no numbers, or no row has one.</exception>
    public static CsvNumbers Of(SourceSpec source, CsvTable[] tables, SelectedRows selected, TimeLine[] times) =>
        new(source, tables, selected, times);

    /// <summary>The values of <see cref="Rows"/>, without a scale.</summary>
    public MeasuredLabels Measured()
    {
        var width = _source.Numbers.Count;
        var values = new double[checked(Rows.Count * width)];
        var last = new double[_source.Ahead is null && _source.Lags.Count == 0 ? 0 : values.Length];
        var lastWeek = new double[_lastWeek[0] is null ? 0 : values.Length];
        for (var i = 0; i < Rows.Count; i++)
        {
            var (table, row) = Rows[i];
            // Lags are in ascending order, so the first one gives the newest value.
            var known = _source.Ahead is null && last.Length > 0 ? _older[table][0]?[row] ?? row : row;
            for (var label = 0; label < width; label++)
            {
                values[(i * width) + label] = _values[table][label][LabelRow(table, row)];
                if (last.Length > 0)
                {
                    last[(i * width) + label] = _values[table][label][known];
                }

                if (_lastWeek[table]?[row] is { } before)
                {
                    lastWeek[(i * width) + label] = before < 0 ? double.NaN : _values[table][label][before];
                }
            }
        }

        return new(values, []) { Last = last, LastWeek = lastWeek };
    }

    /// <summary>The row of the same file whose values are the labels of a row.</summary>
    public int LabelRow(int table, int row) => _labelled[table]?[row] ?? row;

    private DatasetException NoRows(CsvTable table, TimeLine[] times)
    {
        DataText what = $"no row has a value of '{string.Join("' and '", _source.Numbers.Select(static label => label.Column)):shown}'";
        if (!_source.NeedsTime)
        {
            return SourceFile.Fault(table.Path, $"{what}; correct 'label'");
        }

        var back = times[0].LineOfStepBack is { } line ? $" Time steps back in line {line}." : string.Empty;
        var hold = _source.Hold is null ? $". {TimedFile.HoldAdvice}" : " or 'hold'";
        return SourceFile.Fault(
            table.Path,
            $"{what} at the times that 'ahead' and 'lags' ask for.{back:shown} Correct the times, 'ahead', 'lags'{hold:shown}"
        );
    }

    private DataText? LostOf(CsvTable table, int lost, int selected)
    {
        if (lost == 0)
        {
            return null;
        }

        var older = _source.Lags.Count > 0 ? " or an older value of it" : string.Empty;
        var advice =
            !_source.NeedsTime || lost * 2L <= selected ? string.Empty
            : _source.Hold is null ? $" {TimedFile.HoldAdvice}."
            : " If values stay the same for longer, raise 'hold'.";
        return $"{table.Name:shown}: {lost} of {table.Count} rows are left out, because their label{older:shown} is missing.{advice:shown}";
    }

    private bool IsWhole(int table, int row)
    {
        var isWhole = HasValues(table, LabelRow(table, row));
        foreach (var older in _older[table])
        {
            isWhole = isWhole && HasValues(table, older?[row] ?? row);
        }

        return isWhole;
    }

    private bool HasValues(int table, int row)
    {
        foreach (var values in _values[table])
        {
            if (row < 0 || double.IsNaN(values[row]))
            {
                return false;
            }
        }

        return true;
    }

    // A label may come only from a row that passes the dataset's conditions and lies between its first and last selected rows.
    // Null if each row may give one.
    private Func<int, bool>? Fitting(CsvTable table, int at, SelectedRows selected)
    {
        var condition = new RowCondition(_source, table);
        var (first, last) = selected.RangeOf(at);
        return condition.HoldsAlways && (first, last) == (0, table.Count - 1)
            ? null
            : row => row >= first && row <= last && condition.Holds(row);
    }
}
