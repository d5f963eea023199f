using FlameEdge.Data.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Profiling;

/// <summary>Compares the classes of a job's sites.</summary>
internal static class SiteClasses
{
    /// <summary>True if a site has no row of a class that other sites have. A few stray labels make no class.</summary>
    /// <exception cref="Diagnostics.DatasetException">A table cannot be read.</exception>
    public static bool AreLacking(JobSpec job, Func<SourceSpec, string, CsvColumns, CsvTable> read)
    {
        SourceSpec[] sources =
        [
            .. job.Datasets.Values.Where(one => one.Id != job.Evaluation).Select(static one => one.Source).OfType<SourceSpec>(),
        ];
        if (sources.Length < 2)
        {
            return false;
        }

        var sites = Array.ConvertAll(sources, source => ClassesOf(source, read));
        var classes = sites.SelectMany(static site => site).GroupBy(static one => one.Name, StringComparer.OrdinalIgnoreCase);
        return classes.Any(one =>
            RowFloor.Usual.Names(one.Sum(static part => part.Rows))
            && Array.Exists(sites, site => !site.Exists(part => part.Name.Equals(one.Key, StringComparison.OrdinalIgnoreCase)))
        );
    }

    private static List<(string Name, long Rows)> ClassesOf(SourceSpec source, Func<SourceSpec, string, CsvColumns, CsvTable> read)
    {
        var label = source.Label ?? string.Empty;
        return source
            .Paths.Select(path => read(source, path, new([], [label], [], FindNumbers: false)).Texts(label))
            .SelectMany(static column => column?.Distinct.Zip(column.Counts()) ?? [])
            .Where(static one => one.First.Length > 0)
            .Select(static one => (LabelledRow.ClassOf(one.First), one.Second))
            .ToList();
    }
}
