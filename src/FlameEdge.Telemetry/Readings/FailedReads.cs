namespace FlameEdge.Telemetry.Readings;

/// <summary>Recognises the full-scale numbers that a sender puts into one field when a read fails, such as 65535 or 3276.7.</summary>
internal struct FailedReads
{
    // A failed read is further from the field's range than this many times the field's size.
    private const double Far = 3;

    // A value that has left its range by this part of the way to a full-scale number is rising to it.
    private const double PartOfWay = 0.05;
    private const double Day = 24 * ReadingTimes.Hour;

    // A float has 24 bits.
    private const double Tolerance = 1e-7;

    // The ends of 16 and 32 bits, with and without a sign, and the mark of many loggers.
    private static readonly double[] s_ends =
    [
        32767,
        -32767,
        -32768,
        65535,
        int.MaxValue,
        -int.MaxValue,
        int.MinValue,
        uint.MaxValue,
        -9999,
    ];
    private static readonly double[] s_scales = [1, 10, 100, 1000];

    // The range since _dayAt, and on the day before. Of two values in a row it takes the smaller, so that a spike does not widen it.
    private (double Low, double High) _today;
    private (double Low, double High) _yesterday;
    private double _dayAt;
    private double _last;
    private bool _hasValue;

    /// <summary>True if a number is a failed read. Before the field's first value, each full-scale number is one.</summary>
    /// <param name="number">The next number of the field; NaN if it is missing.</param>
    /// <param name="seconds">When it arrived, on a monotonic clock.</param>
    public bool Take(double number, double seconds)
    {
        if ((!_hasValue || IsFar(number)) && IsFullScale(number))
        {
            return true;
        }

        if (double.IsFinite(number))
        {
            Note(number, seconds);
        }

        return false;
    }

    private static bool IsFullScale(double number)
    {
        foreach (var scale in s_scales)
        {
            foreach (var end in s_ends)
            {
                if (Math.Abs((number * scale) - end) <= Tolerance * Math.Abs(end))
                {
                    return true;
                }
            }
        }

        return false;
    }

    // A field that has only been 0 has no size. It may be a switch whose other value is full scale.
    private readonly bool IsFar(double number)
    {
        var low = Math.Min(_today.Low, _yesterday.Low);
        var high = Math.Max(_today.High, _yesterday.High);
        var size = Math.Max(Math.Abs(_last), Math.Max(-low, high));
        var end = Math.Clamp(number, low, high);
        return size > 0 && Math.Abs(number - end) > Far * size && (_last - end) / (number - end) < PartOfWay;
    }

    private void Note(double number, double seconds)
    {
        var lasting = _hasValue ? Math.MinMagnitude(_last, number) : number;
        if (!_hasValue)
        {
            _today = _yesterday = (number, number);
            _dayAt = seconds;
            _last = number;
            _hasValue = true;
        }
        else if (Math.Abs(seconds - _dayAt) >= Day)
        {
            _yesterday = _today;
            _today = (lasting, lasting);
            _dayAt = seconds;
        }

        _today = (Math.Min(_today.Low, lasting), Math.Max(_today.High, lasting));
        _last = number;
    }
}
