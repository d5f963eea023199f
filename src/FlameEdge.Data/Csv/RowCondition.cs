using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>A source's conditions on columns, bound to one table.</summary>
internal sealed class RowCondition
{
    private readonly CsvTable _table;
    private readonly (TextColumn Column, bool[] Matching)[] _where;
    private readonly (NumberValues Values, double Bound)[] _from;
    private readonly (NumberValues Values, double Bound)[] _before;
    private readonly NumberValues[] _required;

    /// <summary>Binds the conditions.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file lacks a column that they name.</exception>
    public RowCondition(SourceSpec source, CsvTable table)
    {
        _table = table;
        _where =
        [
            .. source
                .Rows.Where.Select(pair => Texts(pair.Key))
                .Zip(source.Rows.Where.Values, (column, text) => (column, column.Matching(text))),
        ];
        _from = [.. source.Rows.From.Select(bound => (CsvFaults.RequireNumbers(table, bound.Key).Values, bound.Value))];
        _before = [.. source.Rows.Before.Select(bound => (CsvFaults.RequireNumbers(table, bound.Key).Values, bound.Value))];
        foreach (var name in source.Require.Where(name => name != "*" && !table.Has(name)))
        {
            throw CsvFaults.NoColumn(table, name);
        }

        // A cell such as "Bad Input" is not empty, but it is not a number either.
        _required =
        [
            .. table
                .NumericColumns.Where(column =>
                    source.Require is ["*"] ? column.Numbers > 0 : source.Require.Any(name => table.Numbers(name) == column)
                )
                .Select(column => column.Values),
        ];
        HoldsAlways = source.Require.Count + _where.Length + _from.Length + _before.Length == 0;
    }

    /// <summary>True if there is no condition.</summary>
    public bool HoldsAlways { get; }

    /// <summary>True if the row passes all conditions. A row that lacks a compared number fails.</summary>
    public bool Holds(int row) => IsComplete(row) && IsChosen(row);

    /// <summary>True for a row that is left out only because it lacks a required value.</summary>
    public bool IsDropped(int row) => !IsComplete(row) && IsChosen(row);

    private bool IsComplete(int row)
    {
        foreach (var values in _required)
        {
            if (double.IsNaN(values[row]))
            {
                return false;
            }
        }

        return !_table.IsIncomplete(row);
    }

    private bool IsChosen(int row)
    {
        foreach (var (column, matching) in _where)
        {
            if (!matching[column.Code(row)])
            {
                return false;
            }
        }

        return (_from.Length == 0 || Compare(_from, row) >= 0) && (_before.Length == 0 || Compare(_before, row) < 0);
    }

    // Compares like dates, so the first column that differs decides. Returns null if a number is missing, which is neither before nor
    // after.
    private static int? Compare((NumberValues Values, double Bound)[] bounds, int row)
    {
        foreach (var (values, bound) in bounds)
        {
            var value = values[row];
            if (double.IsNaN(value))
            {
                return null;
            }

            if (value != bound)
            {
                return value < bound ? -1 : 1;
            }
        }

        return 0;
    }

    private TextColumn Texts(string name) => _table.Texts(name) ?? throw CsvFaults.NoColumn(_table, name);
}
