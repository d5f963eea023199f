using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing;

/// <summary>The rows of <see cref="LiveHistory"/> in memory. A replay reads a week of them for each fit.</summary>
/// <param name="valueCount">Values of a window.</param>
internal sealed class PlayedHistory(int valueCount) : IWindowHistory
{
    // Old rows are removed in batches of this size.
    private const int RemovedTogether = 64;

    private readonly Dictionary<string, List<HistoryRow>> _devices = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public HistorySpace Space { get; } = new(valueCount);

    /// <inheritdoc/>
    public Task AddAsync(IReadOnlyList<(string Level, HistoryRow Row)> rows, CancellationToken cancellationToken)
    {
        for (var at = 0; at < rows.Count; at++)
        {
            var (level, row) = rows[at];
            if (!_devices.TryGetValue(level, out var kept))
            {
                _devices[level] = kept = [];
            }

            kept.Add(row);
            if (kept.Count > RemovedTogether && kept[RemovedTogether].Time < Oldest(kept, row.Time))
            {
                kept.RemoveRange(0, RemovedTogether);
            }
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<HistoryRow>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var rows = RowsOf(level);
        var first = rows.Count > 0 && Oldest(rows, to) is var oldest && oldest > from ? oldest : from;

        // A replay's rows are in the order of their times.
        var start = rows.FindIndex(row => row.Time >= first);
        var end = rows.FindLastIndex(row => row.Time <= to) + 1;
        return Task.FromResult<IReadOnlyList<HistoryRow>>(start >= 0 && start < end ? rows[start..end] : []);
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<HistoryRow> Rows, IReadOnlyList<string> Others)> ReadWholeAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    ) => (await ReadAsync(level, from, to, cancellationToken), []);

    /// <inheritdoc/>
    public Task<bool> MarkAsync(string level, DateTimeOffset from, DateTimeOffset to, bool isUnusual, CancellationToken cancellationToken)
    {
        var rows = RowsOf(level);
        var isChanged = false;
        for (var at = 0; at < rows.Count; at++)
        {
            if (rows[at].Time >= from && rows[at].Time <= to && rows[at].IsUnusual != isUnusual)
            {
                rows[at] = rows[at] with { IsUnusual = isUnusual };
                isChanged = true;
            }
        }

        return Task.FromResult(isChanged);
    }

    /// <inheritdoc/>
    public Task DropAsync(string level, CancellationToken cancellationToken)
    {
        _devices.Remove(level);
        return Task.CompletedTask;
    }

    private List<HistoryRow> RowsOf(string level) => _devices.GetValueOrDefault(level) ?? [];

    private DateTimeOffset Oldest(List<HistoryRow> rows, DateTimeOffset now) =>
        LiveHistory.OldestKept(now, rows[^1].Time, Space.PartsKept(_devices.Count));
}
