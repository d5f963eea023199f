using FlameEdge.Topology;

namespace FlameEdge.Planning.Profiling;

/// <summary>One table of a job: a file, or rows from a program's code.</summary>
/// <param name="Source">Says how the table is read.</param>
/// <param name="Path">The table's path in that source.</param>
internal sealed record SourceTable(SourceSpec Source, string Path)
{
    /// <summary>The table's path in <see cref="JobOutline.Paths"/>.</summary>
    public string FullPath { get; } = System.IO.Path.GetFullPath(Path);

    /// <summary>The sources of a job; empty unless all are tables, and the first has one label.</summary>
    public static SourceSpec[] SourcesOf(JobSpec job)
    {
        SourceSpec[] sources = [.. job.Datasets.Values.Select(static one => one.Source).OfType<SourceSpec>()];
        return sources is [{ Label: not null }, ..] && Array.TrueForAll(sources, static one => one.Format == "csv") ? sources : [];
    }

    /// <summary>The tables of files that are written alike.</summary>
    public static SourceTable[] OfFiles(IEnumerable<string> paths, CsvSpec csv)
    {
        var source = new SourceSpec { Format = "csv", Csv = csv };
        return [.. paths.Select(path => new SourceTable(source, path))];
    }
}
