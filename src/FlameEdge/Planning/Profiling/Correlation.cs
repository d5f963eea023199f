namespace FlameEdge.Planning.Profiling;

/// <summary>Pearson's correlation of a column and a measured label, summed with Welford's method.</summary>
internal sealed class Correlation
{
    private const int MinRows = 30;

    // Leaves room for the rounding of a value in another unit.
    private const double OfCopy = 0.9999;

    private long _rows;
    private (double Value, double Label) _mean;
    private (double Value, double Label, double Both) _squares;

    /// <summary>True if the column is the label, apart from its scale.</summary>
    public bool IsCopy => _rows >= MinRows && Math.Abs(_squares.Both) > OfCopy * Math.Sqrt(_squares.Value * _squares.Label);

    /// <summary>Adds a row, unless one of its values is missing.</summary>
    public void Add(double value, double label)
    {
        if (!double.IsFinite(value + label))
        {
            return;
        }

        _rows++;
        var ofValue = value - _mean.Value;
        var ofLabel = label - _mean.Label;
        _mean = (_mean.Value + (ofValue / _rows), _mean.Label + (ofLabel / _rows));
        _squares.Value += ofValue * (value - _mean.Value);
        _squares.Label += ofLabel * (label - _mean.Label);
        _squares.Both += ofValue * (label - _mean.Label);
    }
}
