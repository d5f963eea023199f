using FlameEdge.Data.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Profiling;

/// <summary>Finds the columns of texts that a model can learn from as categories.</summary>
internal static class TextColumns
{
    // A text that differs in each row of a long table would fill the memory, so so many rows find such columns first.
    private const int SampledRows = 2000;

    /// <summary>The names of the columns, in the order of the first table.</summary>
    /// <param name="sources">Sources of csv tables with a label; at least one.</param>
    /// <exception cref="Diagnostics.DatasetException">A table cannot be read.</exception>
    public static string[] Of(SourceSpec[] sources, Func<SourceSpec, string, CsvColumns, CsvTable> read)
    {
        var first = sources[0];
        var label = first.Label ?? string.Empty;
        var hasClasses = first is { PredictsNumbers: false, Bands: [] };
        var names = Candidates(
            first,
            read(first, first.Paths[0], new([], [], [], FindNumbers: true) { Spare = new(label, first.NeedsTime) })
        );
        var columns = names.ConvertAll(static name => new TextValues(name));
        var tables = sources.SelectMany(static source => source.Paths.Select(path => (Source: source, Path: path)));
        foreach (var (source, path) in tables.TakeWhile(_ => columns.Count > 0))
        {
            string[] open = [.. columns.Select(static one => one.Name)];
            var table = read(source, path, hasClasses ? new(open, [label, .. open], [], false) : new([label, .. open], open, [], false));
            var rows = LabelledRows.Of(table, label);
            columns.RemoveAll(one => !one.TryAdd(table, rows));
        }

        return [.. columns.Where(one => one.IsCategory(hasClasses)).Select(static one => one.Name)];
    }

    private static List<string> Candidates(SourceSpec source, CsvTable table)
    {
        string[] used =
        [
            .. source.Numbers.Select(static label => label.Column),
            .. source.Ignore,
            .. source.Time,
            .. source.Rows.Where.Keys,
        ];
        var texts = table
            .Columns.Except(used.Select(table.NameLike), StringComparer.Ordinal)
            .Select(table.Numbers)
            .OfType<NumberColumn>()
            .Where(static column => ColumnUse.WhyNot(column) is ColumnUse.Text or ColumnUse.Empty)
            .ToList();
        var seen = texts.ConvertAll(static _ => new HashSet<string>(StringComparer.Ordinal));
        var step = Math.Max(1, table.Count / SampledRows);
        foreach (var (_, cells) in table.CellsOf(Enumerable.Range(0, texts.Count == 0 ? 0 : table.Count / step).Select(row => row * step)))
        {
            foreach (var (column, values) in texts.Zip(seen).Where(static one => one.Second.Count <= 2 * TextValues.MaxTexts))
            {
                values.Add(cells[column.Index]);
            }
        }

        // Marks of missing values count here too, so the exact limit applies later.
        return [.. texts.Where((_, at) => seen[at].Count <= 2 * TextValues.MaxTexts).Select(static column => column.Name)];
    }
}
