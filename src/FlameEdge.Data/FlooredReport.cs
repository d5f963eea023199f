using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Completes a dataset's report with what its <see cref="RowFloor"/> allows, and notes what it withholds.</summary>
internal static class FlooredReport
{
    private const int MaxColumnsNamed = 5;

    /// <summary>Adds the sums for a pooled scale if the dataset reports them, and removes the names that too few rows have.</summary>
    /// <param name="report">Describes the chosen rows, with a column for each feature of their table.</param>
    public static DataReport Of(DataReport report, DatasetSpec dataset, ChosenRows chosen)
    {
        var floor = dataset.Floor;
        var counts = SparseFeatures.CountsOf(floor, chosen.Table, chosen.Learned, chosen.Held);
        var offersScale = dataset.OffersScale && report is { Standardize: "none", Shape: null, Format: null, Scale: 1 };
        if (dataset.ReportsSums && (report.Standardize == "pooled" || offersScale))
        {
            report = TableMoments.AddTo(report, SparseFeatures.Without(floor, chosen.Table, counts), chosen.Rows);
        }
        else if (report is { Standardize: "pooled", IsScored: false })
        {
            report = report with { HasFailedReads = FailedCells.In(chosen.Table, chosen.Rows) is not null };
        }

        report = report with
        {
            Cells = LearnedCellSearch.Of(report, SparseFeatures.Without(floor, chosen.Table, counts), chosen.Rows, floor),
        };
        if (report is { Labels: LabelKind.Bands, Bands: { } limits, IsScored: false, PredictsInput: false })
        {
            var found = chosen.Rows.CountBy(row => chosen.Table.Labels[row]).ToDictionary();
            report = report with
            {
                FoundBands = [.. ClassMerge.NamesOf(limits).Where((_, band) => found.TryGetValue(band, out var rows) && floor.Names(rows))],
            };
        }

        if (!floor.IsSet)
        {
            return report;
        }

        var columns = SparseFeatures.ByColumn(report, counts).ToList();
        var named = SmallClasses.Named(floor, chosen.Table, chosen.Learned.Concat(chosen.Held));
        named.UnionWith(report.NamedClasses ?? []);
        return report with
        {
            Classes = [.. report.Classes.Where(found => named.Contains(found.Name))],
            Columns = [.. columns.Select(one => WithNamedValues(floor, one.Column, one.Counts))],
            Concerns = report.Concerns is { } concerns ? WithNamedFolders(floor, concerns) : null,
            Units = report.Units?.Where(one => floor.Names(report.UnitLines?.GetValueOrDefault(one.Key) ?? 0)).ToDictionary()
                is { Count: > 0 } units
                ? units
                : null,
            Withheld = chosen.Withheld,
            AllNames = new(report.Classes, report.Columns),
            FloorNotes = [.. NotesOf(dataset, chosen, [.. columns.Where(one => one.Counts.Any(count => floor.Withholds(count)))])],
        };
    }

    private static DescribedFeature WithNamedValues(RowFloor floor, DescribedFeature column, int[] counts) =>
        column.Values is { } values ? column with { Values = [.. values.Where((_, at) => floor.Names(counts[at]))] } : column;

    private static DataConcerns WithNamedFolders(RowFloor floor, DataConcerns concerns) =>
        concerns with
        {
            LostClasses = concerns.LostClasses?.Where((_, at) => floor.Names(concerns.LostFiles[at])).ToList() is [_, ..] lost
                ? lost
                : null,
        };

    private static IEnumerable<string> NotesOf(DatasetSpec dataset, ChosenRows chosen, List<(DescribedFeature Column, int[] Counts)> sparse)
    {
        var floor = dataset.Floor;
        if (chosen.Withheld > 0)
        {
            yield return $"{SmallClasses.Counted(chosen.Withheld)} withheld, of classes with fewer than {floor.Rows} rows";
        }

        foreach (var (column, counts) in sparse.Take(MaxColumnsNamed))
        {
            yield return column.Values is null
                ? $"column '{Excerpt.Of(column.Input)}' counts as missing: fewer than {floor.Rows} rows have a value"
                : $"column '{Excerpt.Of(column.Input)}' counts as missing in {SmallClasses.Counted(counts.Where(count => floor.Withholds(count)).Sum())}, "
                    + $"of categories with fewer than {floor.Rows} rows";
        }

        if (sparse.Count > MaxColumnsNamed)
        {
            yield return $"{sparse.Count - MaxColumnsNamed} more columns have too few values, which count as missing";
        }

        if (floor.Withholds(chosen.Held.Length))
        {
            yield return $"no score is sent: it holds out {SmallClasses.Counted(chosen.Held.Length)}, and a score needs {floor.Rows}";
        }
    }
}
