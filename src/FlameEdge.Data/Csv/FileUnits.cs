using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The units of a file's columns: after their numbers, or in a line below their names.</summary>
internal static class FileUnits
{
    /// <summary>Adds the units on which a source's files agree to its report.</summary>
    public static DataReport AddTo(DataReport report, IReadOnlyList<CsvTable> tables)
    {
        var found = (
            from name in report.Columns.Select(static column => column.Column).Distinct(StringComparer.Ordinal)
            let columns = tables
                .Select(table => table.Numbers(name))
                .OfType<NumberColumn>()
                .Where(static one => Of(one).Length > 0)
                .ToList()
            where columns.Count > 0 && columns.TrueForAll(one => !ColumnUnits.Differ(Of(columns[0]), Of(one)))
            select (Name: name, Unit: Of(columns[0]), Lines: columns.Sum(LinesOf))
        ).ToList();
        return found.Count == 0
            ? report
            : report with
            {
                Units = found.ToDictionary(static one => one.Name, static one => one.Unit, StringComparer.Ordinal),
                UnitLines = found.ToDictionary(static one => one.Name, static one => one.Lines, StringComparer.Ordinal),
            };
    }

    /// <summary>Refuses a column that has another unit than the model has learned, in any cell.</summary>
    /// <exception cref="Diagnostics.DatasetException">It has.</exception>
    public static void Require(CsvTable table, NumberColumn column, string? learned)
    {
        var places = column.OtherUnits.Select(one => (one.Unit, Place: $"{table.Path}:{one.Line}")).Prepend((Of(column), table.Path));
        foreach (var (unit, place) in places.Where(one => ColumnUnits.Differ(learned, one.Item1)))
        {
            throw SourceFile.Fault(
                place,
                $"column '{column.Name:shown}' is in {unit}, but the model has learned it in {learned:shown}; "
                    + $"convert its values, and write them in {learned:shown} or without a unit"
            );
        }
    }

    private static string Of(NumberColumn column) => column.Unit.Length > 0 ? column.Unit : column.UnitAbove;

    private static int LinesOf(NumberColumn column) => column.Unit.Length > 0 ? column.Numbers - column.WithoutUnit.Count : 1;
}
