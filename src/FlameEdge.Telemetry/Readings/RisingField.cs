namespace FlameEdge.Telemetry.Readings;

/// <summary>Notices a field that only rises, as a counter does.</summary>
internal sealed class RisingField
{
    private const double Day = 24 * ReadingTimes.Hour;

    // A sensor that sends seldom may rise a few times by chance.
    private const int MinRises = 12;

    // A longer pause counts as this long. A machine that warms up before and after a weekend has not risen for days.
    private const double LongestStep = Day / MinRises;

    private double _last = double.NaN;
    private double _lastAt;
    private double _since;
    private int _rises;

    /// <summary>Adds a value. Returns true once, when the field has risen for a day without falling.</summary>
    public bool HasRisenForADay(double value, double seconds)
    {
        if (double.IsNaN(value) || _rises < 0)
        {
            return false;
        }

        _since += Math.Max(0, seconds - _lastAt - LongestStep);
        _lastAt = seconds;
        if (double.IsNaN(_last) || value < _last || seconds < _since)
        {
            _since = seconds;
            _rises = 0;
        }
        else if (value > _last)
        {
            _rises = Math.Min(_rises + 1, MinRises);
        }

        _last = value;
        if (_rises < MinRises || seconds - _since < Day)
        {
            return false;
        }

        _rises = -1;
        return true;
    }
}
