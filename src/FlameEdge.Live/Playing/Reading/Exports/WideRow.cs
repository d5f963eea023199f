namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>Collects the values of one device that were measured at about the same time.</summary>
/// <param name="series">The device's series.</param>
/// <param name="hasOnlyChanges">True if every value lasts until the next one.</param>
internal sealed class WideRow(IReadOnlyList<ExportSeries> series, bool hasOnlyChanges)
{
    private readonly Dictionary<ExportSeries, TimeSpan> _holds = series.ToDictionary(
        static one => one,
        one => hasOnlyChanges ? TimeSpan.MaxValue : one.Hold
    );
    private readonly Dictionary<ExportSeries, (DateTimeOffset Time, string Cell)> _last = [];
    private readonly HashSet<ExportSeries> _fresh = [];

    // A logger reads its tags one after the other, so their times differ by a part of the fastest tag's step.
    private readonly TimeSpan _width = series
        .Where(static one => !one.IsColumn)
        .Select(static one => one.Times.Pace / 2)
        .Where(static half => half > TimeSpan.Zero)
        .DefaultIfEmpty()
        .Min();

    public string Device => series[0].Device;

    /// <summary>The time of the row's first value.</summary>
    public DateTimeOffset Time { get; private set; }

    /// <summary>The cells so far that got an earlier value.</summary>
    public long Held { get; private set; }

    /// <summary>True if the series already has this value at this time.</summary>
    public bool Has(ExportSeries one, DateTimeOffset time, string cell) => _last.GetValueOrDefault(one) == (time, cell);

    /// <summary>True if a value belongs into the next row.</summary>
    public bool EndsBefore(ExportSeries one, DateTimeOffset time) =>
        _fresh.Count > 0 && (time - Time > _width || (!one.IsColumn && _fresh.Contains(one)));

    public void Add(ExportSeries one, DateTimeOffset time, string cell)
    {
        Time = _fresh.Count == 0 ? time : Time;
        if (_fresh.Add(one) || cell.Length > 0)
        {
            _last[one] = (time, cell);
        }
    }

    /// <summary>Returns the row's cells by their column, and starts the next row.</summary>
    public Dictionary<string, string> Take()
    {
        var cells = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (one, (time, cell)) in _last)
        {
            if (cell.Length > 0 && (_fresh.Contains(one) || Time - time < _holds[one]))
            {
                cells[one.Name] = cell;
                Held += _fresh.Contains(one) ? 0 : 1;
            }
        }

        _fresh.Clear();
        return cells;
    }
}
