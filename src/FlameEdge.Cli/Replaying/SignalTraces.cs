using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Reading;

namespace FlameEdge.Cli.Replaying;

/// <summary>
/// The lowest and highest value of each signal for each column of time. Memory does not grow with the recording's length.
/// </summary>
internal sealed class SignalTraces(RecordedRows rows)
{
    /// <summary>The field number of the scores.</summary>
    public const int Score = -1;

    /// <summary>The most signals that a page shows. Fewer signals get more columns, so that the page can zoom.</summary>
    public const int SignalsOfPage = 400;

    private const int PictureColumns = 1260;
    private const int MaxZoom = 8;

    // A line has a gap if this number of rows or windows is missing.
    private const int GapSteps = 4;

    private readonly long[] _windows = new long[rows.Devices.Count];
    private readonly DateTimeOffset _first = rows.First;
    private readonly TimeSpan _step = TimeSpan.FromTicks(((rows.Last - rows.First).Ticks / (PictureColumns * ZoomOf(rows))) + 1);

    // [devices][1 + fields][columns]
    private readonly (float Low, float High)[][][] _ranges =
    [
        .. rows.Devices.Select(_ =>
            Enumerable
                .Range(0, rows.Fields.Count + 1)
                .Select(_ => Enumerable.Repeat((float.PositiveInfinity, float.NegativeInfinity), PictureColumns * ZoomOf(rows)).ToArray())
                .ToArray()
        ),
    ];

    /// <summary>The time of a column.</summary>
    public TimeSpan Step => _step;

    /// <summary>A signal's range in each column. Without a value, low is above high.</summary>
    public (float Low, float High)[] RangesOf(int device, int field) => _ranges[device][field + 1];

    public void Add(RecordedRow row)
    {
        var column = ColumnOf(row.Time);
        for (var field = 0; field < row.Values.Length; field++)
        {
            Widen(ref _ranges[row.Device][field + 1][column], row.Values[field]);
        }
    }

    public void Add(PlayedWindow window)
    {
        _windows[window.Device]++;
        Widen(ref _ranges[window.Device][0][ColumnOf(window.Time)], window.Score ?? double.NaN);
    }

    /// <summary>The corners of a line that covers a signal's range in each column of the picture. NaN is a gap.</summary>
    public IEnumerable<(DateTimeOffset Time, double Value)> LineOf(int device, int field)
    {
        var step = _step * ZoomOf(rows);
        var ranges = RangesOf(device, field)
            .Chunk(ZoomOf(rows))
            .Select(static part => (Low: part.Min(static one => one.Low), High: part.Max(static one => one.High)));

        // In a short recording, most columns lie between two rows.
        var longest = (int)(GapSteps * (field == Score ? WindowStep(device) : rows.Pace) / step) + 1;
        var last = int.MaxValue;
        foreach (var (column, (low, high)) in ranges.Index().Where(static range => range.Item.Low <= range.Item.High))
        {
            var time = _first + (step * (column + 0.5));
            if (column - last > longest)
            {
                yield return (time, double.NaN);
            }

            last = column;
            yield return (time, column % 2 == 0 ? low : high);
            yield return (time, column % 2 == 0 ? high : low);
        }
    }

    private static int ZoomOf(RecordedRows rows) => Math.Clamp(SignalsOfPage / (rows.Devices.Count * (rows.Fields.Count + 1)), 1, MaxZoom);

    private static void Widen(ref (float Low, float High) range, double value)
    {
        if ((float)value is var number && float.IsFinite(number))
        {
            range = (Math.Min(range.Low, number), Math.Max(range.High, number));
        }
    }

    private TimeSpan WindowStep(int device) => rows.Pace * rows.Devices[device].Rows / Math.Max(1, _windows[device]);

    private int ColumnOf(DateTimeOffset time) => (int)((time - _first).Ticks / _step.Ticks);
}
