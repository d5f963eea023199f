namespace FlameEdge.Live.Devices;

/// <summary>Measures how long a value has been missing while the agent was listening.</summary>
/// <remarks>Time in which the agent did not listen counts too, if the messages before and after it both lack the value.</remarks>
/// <param name="now">The monitor's clock.</param>
/// <param name="lasted">How long the value had been missing before the agent started.</param>
internal sealed class Absence(TimeSpan now, TimeSpan lasted = default)
{
    private TimeSpan _since = now - lasted;
    private TimeSpan _begunAt = now;
    private (TimeSpan First, TimeSpan Last)? _confirmed;

    // Time without listening since the last message that lacked the value.
    private TimeSpan _excused;

    /// <summary>True if a message without the value has come.</summary>
    public bool IsConfirmed => _confirmed is not null;

    /// <summary>How long the value has been missing.</summary>
    public TimeSpan Lasted(TimeSpan at) => at - _since;

    /// <summary>Starts again from zero.</summary>
    public void Restart(TimeSpan at)
    {
        _since = at;
        _begunAt = at;
        _confirmed = null;
        _excused = TimeSpan.Zero;
    }

    /// <summary>Records a message that lacks the value.</summary>
    public void Confirm(TimeSpan at)
    {
        _since -= _excused;
        _excused = TimeSpan.Zero;
        _confirmed = (_confirmed?.First ?? at, at);
    }

    /// <summary>Excludes a period in which the agent could not listen. After a stall, messages may be read before this call.</summary>
    public void Excuse(TimeSpan from, TimeSpan to)
    {
        _since += Part(_begunAt, to);
        if (_confirmed is var (first, last))
        {
            _since -= Part(first, last);
            _excused += Part(last, to);
        }

        TimeSpan Part(TimeSpan begin, TimeSpan end) => TimeSpan.FromTicks(Math.Max(0, end.Ticks - Math.Max(begin.Ticks, from.Ticks)));
    }
}
