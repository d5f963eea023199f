using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Profiling;

/// <summary>Reads tables for the planner, with the loader of the run.</summary>
internal sealed class TableReader(DatasetLoader loader, IReadOnlyList<SourceTable> tables, CancellationToken cancellationToken)
{
    /// <summary>Some columns of one path of a source.</summary>
    /// <exception cref="DatasetException">The table is missing or broken.</exception>
    public CsvTable Read(SourceSpec source, string path, CsvColumns columns) => Within(() => loader.TableOf(source, path, columns));

    /// <inheritdoc cref="Read(SourceSpec, string, CsvColumns)"/>
    public CsvTable Read(SourceTable table, CsvColumns columns) => Read(table.Source, table.Path, columns);

    /// <summary>Runs a reading within a budget of its own, until the planner is cancelled.</summary>
    public T Within<T>(Func<T> read) => ReadingBudget.Within(null, read, cancellationToken);

    /// <summary>Gives each table with the share that is done, after it was read. Several are read at once, on all cores.</summary>
    /// <remarks>The tables are sorted, so that no decision depends on the order in which a program lists its files.</remarks>
    public IEnumerable<(SourceTable Table, double Share)> ReadAhead(CsvColumns columns)
    {
        var done = 0.0;
        foreach (var some in tables.OrderBy(static one => one.FullPath, StringComparer.Ordinal).Chunk(Ranges.Threads))
        {
            Ranges.Run(some.Length, (at, _, _) => TryRead(some[at], columns), rangeLength: 1);
            foreach (var table in some)
            {
                yield return (table, ++done / tables.Count);
            }
        }
    }

    private void TryRead(SourceTable table, CsvColumns columns)
    {
        try
        {
            Read(table, columns);
        }
        catch (Exception error) when (error is DatasetException or OperationCanceledException)
        {
            // The caller reads the table too, and gets the errors in the order of the tables.
        }
    }
}
