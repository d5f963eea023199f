using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The units of a file's columns: after their numbers, or in a line below their names.</summary>
internal static class FileUnits
{
    /// <summary>Adds the units of a source's features and measured labels to its report, and warns if its files differ in one.</summary>
    public static DataReport AddTo(DataReport report, IReadOnlyList<CsvTable> tables)
    {
        var labels = report.Measured?.Select(static label => label.Column) ?? [];
        List<(string Name, string Unit, int Lines)> found = [];
        foreach (var name in report.Columns.Select(static column => column.Column).Concat(labels).Distinct(StringComparer.Ordinal))
        {
            var files = (
                from table in tables
                let column = table.Numbers(name)
                where column is not null && Of(column).Length > 0
                select (table.Path, Unit: Of(column), Lines: LinesOf(column))
            ).ToList();
            if (files is not [var first, ..])
            {
                continue;
            }

            if (files.Find(one => ColumnUnits.Differ(first.Unit, one.Unit)) is { Path: not null } other)
            {
                DataText mixed =
                    $"{Path.GetFileName(other.Path):shown}: column '{name:shown}' is in {other.Unit}, "
                    + $"but {Path.GetFileName(first.Path):shown} has it in {first.Unit}. {ColumnUnits.Remedy:shown}";
                report = report with
                {
                    MixedUnit = mixed,
                    Warnings = [.. report.Warnings, $"{mixed.Whole}."],
                    WarningsForOthers = [.. report.WarningsForOthers, $"{mixed.ForOthers}."],
                };
                continue;
            }

            found.Add((name, first.Unit, files.Sum(static one => one.Lines)));
        }

        return found.Count == 0
            ? report
            : report with
            {
                Units = found.ToDictionary(static one => one.Name, static one => one.Unit, StringComparer.Ordinal),
                UnitLines = found.ToDictionary(static one => one.Name, static one => one.Lines, StringComparer.Ordinal),
            };
    }

    /// <summary>Refuses a column that has another unit than the model has learned, in any cell.</summary>
    /// <exception cref="DatasetException">It has.</exception>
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
