namespace FlameEdge.Data.Csv.Windows;

/// <summary>Cuts one signal into windows as its rows arrive, at the places of <see cref="FileWindows"/>.</summary>
/// <param name="samples">The length of a window.</param>
/// <param name="step">The rows from one window to the next.</param>
/// <param name="columns">The number of columns whose samples are kept.</param>
internal sealed class SignalCut(int samples, int step, int columns)
{
    private readonly double[][] _samples = [.. Enumerable.Range(0, columns).Select(_ => new double[samples])];
    private int _filled;
    private int _class;

    /// <summary>The rows since the last break.</summary>
    public int Stretch { get; private set; }

    /// <summary>The samples of a column in the window that has just ended.</summary>
    public double[] SamplesOf(int column) => _samples[column];

    /// <summary>Adds a row, and returns true if it ends a window.</summary>
    /// <param name="ofClass">A number for the row's class. Another number is a break.</param>
    /// <param name="values">The row's value of each column.</param>
    public bool Add(int ofClass, ReadOnlySpan<double> values)
    {
        if (ofClass != _class)
        {
            _class = ofClass;
            _filled = 0;
            Stretch = 0;
        }

        var isFull = _filled == samples;
        _filled -= isFull ? step : 0;
        for (var column = 0; column < _samples.Length; column++)
        {
            if (isFull)
            {
                _samples[column].AsSpan(step).CopyTo(_samples[column]);
            }

            _samples[column][_filled] = values[column];
        }

        Stretch++;
        return ++_filled == samples;
    }
}
