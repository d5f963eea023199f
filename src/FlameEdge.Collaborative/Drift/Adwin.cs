namespace FlameEdge.Collaborative.Drift;

/// <summary>
/// The ADWIN drift detector. Its window grows while the mean is stable, and drops its oldest part when two parts have different means.
/// </summary>
/// <remarks>
/// This is the bucket form (ADWIN2). A row holds at most <c>bucketsPerRow</c> buckets of 2^row values, and its two oldest merge on
/// overflow. The detector tests each boundary between buckets, oldest first. If the means differ, it drops the oldest bucket and tests
/// again. Memory is logarithmic in the window's length.
/// </remarks>
/// <seealso href="https://doi.org/10.1137/1.9781611972771.42">Bifet and Gavaldà 2007, section 3.2</seealso>
internal sealed class Adwin(double confidence = 0.002, int minimumSubwindow = 5, int bucketsPerRow = 5, int checkEvery = 1) : IDriftDetector
{
    // Rows of buckets, the oldest bucket of a row first; row i holds sums of 2^i values.
    private readonly List<List<Bucket>> _rows =
    [
        [],
    ];
    private long _count;
    private double _sum;
    private double _squares;
    private long _sinceCheck;

    /// <summary>Values in the window.</summary>
    public long WindowCount => _count;

    /// <summary>Mean of the window; 0 while it is empty.</summary>
    public double Mean => _count == 0 ? 0 : _sum / _count;

    /// <inheritdoc/>
    public bool Add(double value)
    {
        _rows[0].Add(new Bucket(value, value * value));
        _count++;
        _sum += value;
        _squares += value * value;
        Merge();
        if (++_sinceCheck < checkEvery)
        {
            return false;
        }

        _sinceCheck = 0;
        var dropped = false;
        while (HasCut())
        {
            DropOldest();
            dropped = true;
        }

        return dropped;
    }

    private void Merge()
    {
        for (var row = 0; row < _rows.Count && _rows[row].Count > bucketsPerRow; row++)
        {
            if (row + 1 == _rows.Count)
            {
                _rows.Add([]);
            }

            var first = _rows[row][0];
            var second = _rows[row][1];
            _rows[row].RemoveRange(0, 2);
            _rows[row + 1].Add(new Bucket(first.Sum + second.Sum, first.Squares + second.Squares));
        }
    }

    private bool HasCut()
    {
        var count = 0L;
        var sum = 0.0;
        for (var row = _rows.Count - 1; row >= 0; row--)
        {
            foreach (var bucket in _rows[row])
            {
                count += 1L << row;
                sum += bucket.Sum;
                if (count >= minimumSubwindow && _count - count >= minimumSubwindow && Differ(count, sum))
                {
                    return true;
                }
            }
        }

        return false;
    }

    // ε = √(2/m · σ² · ln(2/δ')) + 2/(3m) · ln(2/δ'), 1/m = 1/n₀ + 1/n₁, δ' = δ / ln n.
    private bool Differ(long oldCount, double oldSum)
    {
        var newCount = _count - oldCount;
        var mean = _sum / _count;
        var variance = Math.Max(0, (_squares / _count) - (mean * mean));
        var inverse = (1.0 / oldCount) + (1.0 / newCount);
        var log = Math.Log(2 * Math.Log(_count) / confidence);
        var bound = Math.Sqrt(2 * inverse * variance * log) + (2.0 / 3 * inverse * log);
        return Math.Abs((oldSum / oldCount) - ((_sum - oldSum) / newCount)) > bound;
    }

    private void DropOldest()
    {
        var row = _rows.Count - 1;
        var oldest = _rows[row][0];
        _rows[row].RemoveAt(0);
        _count -= 1L << row;
        _sum -= oldest.Sum;
        _squares -= oldest.Squares;
        while (_rows.Count > 1 && _rows[^1].Count == 0)
        {
            _rows.RemoveAt(_rows.Count - 1);
        }
    }

    private readonly record struct Bucket(double Sum, double Squares);
}
