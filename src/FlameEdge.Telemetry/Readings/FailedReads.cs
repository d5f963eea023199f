using FlameEdge.Data;

namespace FlameEdge.Telemetry.Readings;

/// <summary>
/// Recognises the numbers that a sender puts into one field when a read fails: full-scale ones such as 65535 or 3276.7, and other known
/// codes, such as -127.
/// </summary>
internal struct FailedReads
{
    // A failed read is further from the field's range than this many times the field's size.
    private const double Far = 3;

    // A code has proved itself by coming twice, so it may be nearer.
    private const double FarCode = 1.5;

    // Equal values prove nothing in a coarse field, such as a count of errors. A code is at least this many of the field's steps away.
    private const double FewestSteps = 100;

    // A value that has left its range by this part of the way to a full-scale number is rising to it.
    private const double PartOfWay = 0.05;
    private const double Day = 24 * ReadingTimes.Hour;

    // The range since _dayAt, and on the day before. Of two values in a row it takes the smaller, so that a spike does not widen it.
    private (double Low, double High) _today;
    private (double Low, double High) _yesterday;
    private double _dayAt;
    private double _last;
    private bool _hasValue;

    // The smallest change so far, and a far number whose next reading will show if it came alone. Both are 0 for none.
    private double _step;
    private double _waiting;
    private LoneValues _lone;

    /// <summary>True if a number is a failed read. Before the field's first value, each full-scale number is one.</summary>
    /// <param name="number">The next number of the field; NaN if it is missing.</param>
    /// <param name="seconds">When it arrived, on a monotonic clock.</param>
    public bool Take(double number, double seconds)
    {
        if (_waiting != 0 && double.IsFinite(number))
        {
            Settle(number, seconds);
        }

        if ((!_hasValue || IsFar(number, Far)) && LoggerCodes.IsFullScale(number))
        {
            return true;
        }

        if (_step > 0 && IsFar(number, FarCode) && double.IsFinite(number) && Math.Abs(number - _last) >= FewestSteps * _step)
        {
            _waiting = number;
            return _lone.IsCode(number);
        }

        if (double.IsFinite(number))
        {
            Note(number, seconds);
        }

        return false;
    }

    /// <summary>True if the number is a code of this sender, and not a full-scale one.</summary>
    public readonly bool IsCode(double number) => _lone.IsCode(number);

    // A field that has only been 0 has no size. It may be a switch whose other value is full scale.
    private readonly bool IsFar(double number, double sizes)
    {
        var low = Math.Min(_today.Low, _yesterday.Low);
        var high = Math.Max(_today.High, _yesterday.High);
        var size = Math.Max(Math.Abs(_last), Math.Max(-low, high));
        var end = Math.Clamp(number, low, high);
        return size > 0 && Math.Abs(number - end) > sizes * size && (_last - end) / (number - end) < PartOfWay;
    }

    // Real peaks may all have one height too, so only a number that sensors are known to use can be a code.
    // A DS18B20 thermometer starts with 85, and a Pt100 with a broken wire shows 850. The rounding is for numbers that were floats.
    private static bool IsKnownCode(double number) => number is 85 or 850 || LoggerCodes.Has(Math.Round(number, 3));

    // A saturated sensor stays at its end, so its second reading counts again.
    private void Settle(double next, double seconds)
    {
        if (Math.Abs(next - _last) * 2 >= Math.Abs(_waiting - _last))
        {
            _lone.Remove(_waiting);
            Note(_waiting, seconds);
        }
        else if (IsKnownCode(_waiting))
        {
            _lone.Add(_waiting);
        }

        _waiting = 0;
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
        if (Math.Abs(number - _last) is > 0 and var step && (_step == 0 || step < _step))
        {
            _step = step;
        }

        _last = number;
    }
}
