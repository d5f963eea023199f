namespace FlameEdge.Live.Playing.Reading;

/// <summary>Statistics of one device's rows in a recording.</summary>
/// <param name="fields">The number of values in a row.</param>
internal sealed class RecordedDevice(string name, int fields)
{
    // When this many steps between rows are kept, every second one is dropped.
    private const int MaxSteps = 1024;

    private readonly List<TimeSpan> _steps = [];
    private long _stepCount;
    private long _keptEvery = 1;

    public string Name => name;

    /// <summary>Its number of rows.</summary>
    public long Rows { get; private set; }

    /// <summary>Rows that have the time of the row before.</summary>
    public long SameTimes { get; private set; }

    /// <summary>[fields]: the number of rows that have a value for each field.</summary>
    public long[] Values { get; } = new long[fields];

    /// <summary>The time of its first row.</summary>
    public DateTimeOffset First { get; private set; }

    /// <summary>The time of its last row.</summary>
    public DateTimeOffset Last { get; private set; }

    /// <summary>The longest time without a row, and its start.</summary>
    public (TimeSpan Length, DateTimeOffset From) LongestGap { get; private set; }

    /// <summary>
    /// The median time from one row to the next. If most rows share their time with others, it is divided by the rows per time.
    /// </summary>
    public TimeSpan Pace =>
        _steps.Count == 0
            ? TimeSpan.Zero
            : _steps.Order().ElementAt(_steps.Count / 2) / (SameTimes * 3 > Rows ? Math.Round((double)Rows / (Rows - SameTimes)) : 1);

    /// <summary>Adds the device's next row.</summary>
    public void Add(RecordedRow row)
    {
        if (Rows++ == 0)
        {
            First = row.Time;
        }
        else if (row.Time == Last)
        {
            SameTimes++;
        }
        else
        {
            AddStep(row.Time - Last);
        }

        Last = row.Time;
        for (var field = 0; field < Values.Length; field++)
        {
            Values[field] += double.IsNaN(row.Values[field]) ? 0 : 1;
        }
    }

    private void AddStep(TimeSpan step)
    {
        if (step > LongestGap.Length)
        {
            LongestGap = (step, Last);
        }

        if (_stepCount++ % _keptEvery != 0)
        {
            return;
        }

        _steps.Add(step);
        if (_steps.Count == MaxSteps)
        {
            TimeSpan[] kept = [.. _steps.Where(static (_, at) => at % 2 == 0)];
            _steps.Clear();
            _steps.AddRange(kept);
            _keptEvery *= 2;
        }
    }
}
