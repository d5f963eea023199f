using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Data.Code;

/// <summary>The rows that a program's code has given for one run. Each source is read once, so all steps see the same rows.</summary>
/// <remarks>Thread-safe. One source is read at a time, because several may use the same connection to a database.</remarks>
/// <param name="folder">The folder for copies of the rows; null for the system's temporary folder.</param>
internal sealed class FetchedSources(string? folder, TimeProvider time) : IDisposable
{
    private readonly AsyncLock _turn = new();

    // Holds the rows of each source, or the exception of its last reading.
    private readonly ConcurrentDictionary<object, object> _read = new();

    /// <summary>True if the source must be fetched before it can be opened.</summary>
    public static bool IsOfCode(SourceSpec? source) => source is not null && KeyOf(source) is not null;

    /// <summary>Reads the dataset's source unless this run has its rows, and the sources whose scale it shares.</summary>
    public async Task FetchAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        foreach (var source in dataset.Standardize.Pool.Prepend(dataset.Source).OfType<SourceSpec>().Where(IsOfCode).SelectMany(PartsOf))
        {
            var key = KeyOf(source)!; // Each source of code has a key.
            using var held = await _turn.EnterAsync(cancellationToken);

            // A dataset tries its own failed source again, but not those of others.
            if (!_read.TryGetValue(key, out var known) || (known is DatasetException && ReferenceEquals(source, dataset.Source)))
            {
                _read[key] = await ReadAsync(source, cancellationToken);
            }
        }
    }

    /// <summary>The rows of a source that was fetched.</summary>
    /// <exception cref="DatasetException">Its reading has failed.</exception>
    public T Of<T>(SourceSpec source) =>
        _read.GetValueOrDefault(KeyOf(source)!) switch // Callers pass sources of code, which have a key.
        {
            T rows => rows,
            DatasetException fault => throw fault,
            _ => throw new DatasetException("rows from a program's code must be awaited; load them with FileDatasets"),
        };

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var rows in _read.Values.OfType<CopiedRows>())
        {
            rows.Dispose();
        }
    }

    private static IEnumerable<SourceSpec> PartsOf(SourceSpec source) =>
        source.Code is { Parts: [_, ..] parts } ? parts.Select(part => source with { Code = part }) : [source];

    private static object? KeyOf(SourceSpec source) => (object?)source.Code ?? source.Own?.Create as Func<CancellationToken, Task<Dataset>>;

    private async Task<object> ReadAsync(SourceSpec source, CancellationToken cancellationToken)
    {
        try
        {
            return source.Code is { } code
                ? await CopiedRows.OfAsync(code, folder ?? Path.GetTempPath(), time, cancellationToken)
                : await OwnRows.FetchAsync(source.Own!, source, cancellationToken); // A source of code without named rows has a kind.
        }
        catch (DatasetException fault)
        {
            return fault;
        }
    }
}
