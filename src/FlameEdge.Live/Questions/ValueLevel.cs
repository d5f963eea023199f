using FlameEdge.Live.Detecting;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Questions;

/// <summary>Follows the level of one value, and finds when it moves to one that it has never had. Not thread-safe.</summary>
/// <param name="lasting">How long the value must stay away from its median.</param>
internal sealed class ValueLevel(TimeSpan lasting)
{
    /// <summary>On a slow sensor one stray window lasts long, so a level also needs this many in a row.</summary>
    public const int FewestWindows = 3;

    private const int Deviations = 6;

    // For normal noise, this factor turns the median absolute deviation into the standard deviation.
    private const double DeviationOfMedianDistance = 1.4826;

    // The smallest deviation, as a share of the median. A constant has no deviation, and a step in its last digit is not a change.
    private const double LeastPartOfMedian = 0.01;

    // A level is not new if it lies outside the known range by at most this share of the range's width.
    private const double Margin = 0.25;

    // The new level is the mean of about this many last windows.
    private const int WindowsOfLevel = 4;

    // A sample that is spread evenly over the time of the present level. When it is full, every second value is dropped.
    private readonly float[] _sample = new float[2 * UsualBehaviour.FewestForRange];
    private int _count;
    private long _stride = 1;
    private long _skipped;
    private (double Median, double Deviation, float Low, float High) _usual;
    private (float Low, float High) _known = (float.MaxValue, float.MinValue);
    private (int Windows, TimeSpan Since, DateTimeOffset From, double Level, float Low, float High) _away;

    /// <summary>Takes the value of a window. Returns the change if this window confirms one.</summary>
    /// <param name="value">The value; one that is missing changes nothing.</param>
    /// <param name="now">A monotonic clock.</param>
    public ValueChange? Take(float value, TimeSpan now, DateTimeOffset utc)
    {
        if (!float.IsFinite(value))
        {
            return null;
        }

        if (_count < UsualBehaviour.FewestForRange || Math.Abs(value - _usual.Median) <= Deviations * _usual.Deviation)
        {
            _away = default;
            _known = (Math.Min(_known.Low, value), Math.Max(_known.High, value));
            Sample(value);
            return null;
        }

        if (_away.Windows == 0 || (value > _usual.Median) != (_away.Level > _usual.Median))
        {
            _away = (0, now, utc, value, value, value);
        }

        _away.Windows++;
        _away.Level += (value - _away.Level) / Math.Min(_away.Windows, WindowsOfLevel);
        _away.Low = Math.Min(_away.Low, value);
        _away.High = Math.Max(_away.High, value);
        return _away.Windows >= FewestWindows && now - _away.Since >= lasting ? Move() : null;
    }

    // The level is learned again, so that a machine can first start and then fail. A plug that returns to a known level is no change.
    private ValueChange? Move()
    {
        var margin = Margin * ((double)_known.High - _known.Low);
        var isNew = _away.Level > _known.High + margin || _away.Level < _known.Low - margin;
        var size = Math.Abs(_away.Level - _usual.Median) / _usual.Deviation;
        var change = isNew ? new ValueChange(_away.From, _usual.Median, _away.Level, _usual.Low, _usual.High, size) : null;
        _known = (Math.Min(_known.Low, _away.Low), Math.Max(_known.High, _away.High));
        _away = default;
        _count = 0;
        _stride = 1;
        _skipped = 0;
        return change;
    }

    private void Sample(float value)
    {
        if (++_skipped < _stride)
        {
            return;
        }

        _skipped = 0;
        _sample[_count++] = value;
        if (_count == _sample.Length)
        {
            _count /= 2;
            _stride *= 2;
            for (var at = 0; at < _count; at++)
            {
                _sample[at] = _sample[(2 * at) + 1];
            }
        }

        if (_count >= UsualBehaviour.FewestForRange)
        {
            Measure();
        }
    }

    private void Measure()
    {
        Span<float> sorted = stackalloc float[_count];
        _sample.AsSpan(0, _count).CopyTo(sorted);
        sorted.Sort();
        var low = sorted[0];
        var high = sorted[^1];
        var median = Quantiles.At<float>(sorted, 0.5);

        // A sensor that counts in whole steps seems to have no noise, so its smallest step counts as noise.
        var resolution = high - low;
        for (var at = 1; at < sorted.Length; at++)
        {
            if (sorted[at] > sorted[at - 1])
            {
                resolution = Math.Min(resolution, sorted[at] - sorted[at - 1]);
            }
        }

        foreach (ref var value in sorted)
        {
            value = (float)Math.Abs(value - median);
        }

        sorted.Sort();
        var noise = DeviationOfMedianDistance * Quantiles.At<float>(sorted, 0.5);
        _usual = (median, Math.Max(Math.Max(noise, resolution), LeastPartOfMedian * Math.Abs(median)), low, high);
    }
}
