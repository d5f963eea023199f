using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The breaks in a source's signal: at a new class, file or part, and at a row that <c>require</c> has dropped.</summary>
/// <remarks>Partitions that distribute single rows would destroy a signal, so they distribute its windows.</remarks>
/// <param name="Column">The column that names the parts; null for none.</param>
/// <param name="Blocks">Number of parts that are stretches of rows.</param>
internal sealed record SignalCuts(string? Column, int Blocks = 1)
{
    /// <summary>The cuts of a dataset's partition.</summary>
    public static SignalCuts Of(PartSpec? part) => new(part?.Column, part is { Kind: "blocks", Parts: > 1 } ? part.Parts : 1);

    /// <summary>The windows of one file.</summary>
    public FileWindows Of(SourceSpec source, WindowSpec window, CsvRows rows, int file)
    {
        var table = rows.Tables[file];
        var first = rows.Selected.StartOf(file);
        var own = rows.Selected.SomeOf(file);
        var series = Column is null ? null : table.Texts(Column);
        var condition = source.Require.Count == 0 ? null : new RowCondition(source, table);
        HashSet<int> blocks =
        [
            .. Enumerable.Range(0, Math.Min(Blocks, rows.Count)).Select(at => Partition.Span(rows.Count, Blocks, at).Start),
        ];
        return new(table, own, window, series, (before, place) =>
            rows.Labels[first + before] == rows.Labels[first + place]
            && (Blocks == 1 || !blocks.Contains(first + place))
            && (condition is null || !HasDropped(condition, series, own?[before] ?? before, own?[place] ?? place))
        );
    }

    private static bool HasDropped(RowCondition condition, TextColumn? series, int before, int row)
    {
        for (var between = before + 1; between < row; between++)
        {
            if (series?.Code(between) == series?.Code(row) && condition.IsDropped(between))
            {
                return true;
            }
        }

        return false;
    }
}
