using FlameEdge.Data.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Choosing;

/// <summary>Compares the classes of a job's sites.</summary>
internal static class SiteClasses
{
    /// <summary>True if a site has no row of a class that another site has.</summary>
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
        var all = sites.SelectMany(static classes => classes).Distinct(StringComparer.OrdinalIgnoreCase).Count();
        return Array.Exists(sites, classes => classes.Count < all);
    }

    private static HashSet<string> ClassesOf(SourceSpec source, Func<SourceSpec, string, CsvColumns, CsvTable> read)
    {
        var label = source.Label ?? string.Empty;
        return source
            .Paths.SelectMany(path => read(source, path, new([], [label], [], FindNumbers: false)).Texts(label)?.Distinct ?? [])
            .Where(static text => text.Length > 0)
            .Select(LabelledRow.ClassOf)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
    }
}
