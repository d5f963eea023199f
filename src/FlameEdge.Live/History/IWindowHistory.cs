using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>The last seven days of a dataset's devices, with one row per minute.</summary>
internal interface IWindowHistory
{
    /// <summary>The space that the windows share with the hourly figures.</summary>
    HistorySpace Space { get; }

    /// <summary>Notes that a device is new, so that no fit searches for its earlier rows.</summary>
    void NoteNew(string level) { }

    /// <summary>A time before which a new device has no rows; the earliest date for any other device.</summary>
    DateTimeOffset BeginningOf(string level) => DateTimeOffset.MinValue;

    /// <summary>Adds rows, each with its device as a topic level.</summary>
    Task AddAsync(IReadOnlyList<(string Level, HistoryRow Row)> rows, CancellationToken cancellationToken);

    /// <summary>The windows of a device from one time to another, the oldest first. They may lack their spreads.</summary>
    Task<IReadOnlyList<HistoryRow>> ReadAsync(string level, DateTimeOffset from, DateTimeOffset to, CancellationToken cancellationToken);

    /// <summary>The rows with their spreads, and with the values of former fields after the present ones.</summary>
    /// <returns>The rows, the oldest first, and the names of the former values.</returns>
    Task<(IReadOnlyList<HistoryRow> Rows, IReadOnlyList<string> Others)> ReadWholeAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    );

    /// <summary>Marks a device's rows in a period as unusual or usual. Returns true if any row has changed.</summary>
    Task<bool> MarkAsync(string level, DateTimeOffset from, DateTimeOffset to, bool isUnusual, CancellationToken cancellationToken);

    /// <summary>Forgets a device.</summary>
    Task DropAsync(string level, CancellationToken cancellationToken);
}
