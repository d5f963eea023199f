namespace FlameEdge.Live.Devices;

/// <summary>
/// Schedules when a device relearns its usual behaviour: every 8 hours, more often at first, and never without a new window.
/// </summary>
/// <param name="secondsLeft">The time to the next fit when an earlier run stopped; null if it is not known.</param>
/// <param name="now">The monitor's clock.</param>
internal sealed class FitSchedule(double? secondsLeft, TimeSpan now)
{
    // With less than an hour of rows, a few more minutes improve the fit noticeably.
    private const int EnoughRows = 60;

    // A fit changes little until 1/21 of the history is new, because a mode needs 1/20 of the rows. For a week, that is 8 hours.
    private const int PartsOfHistory = 21;
    private static readonly TimeSpan s_fits = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_firstFits = TimeSpan.FromMinutes(5);
    private TimeSpan _dueAt = now + (secondsLeft is { } seconds ? TimeSpan.FromSeconds(seconds) : s_firstFits);
    private bool _hasNews;
    private bool _isUrgent;

    /// <summary>True if the device should learn now.</summary>
    /// <param name="at">The monitor's clock.</param>
    /// <param name="isInDoubt">
    /// True while windows are unusual. The first of them are in the history, and learning them would end their own alarm.
    /// </param>
    public bool IsDue(TimeSpan at, bool isInDoubt) => _isUrgent || (_hasNews && at >= _dueAt && !isInDoubt);

    /// <summary>Records that a window without an alarm has arrived.</summary>
    public void NoteWindow() => _hasNews = true;

    /// <summary>Makes a fit due at once, because an answer or a new model has changed the meaning of the history.</summary>
    public void Hurry() => _isUrgent = true;

    /// <summary>Records a fit and schedules the next one.</summary>
    /// <param name="at">The monitor's clock.</param>
    /// <param name="rows">The number of rows in the fit.</param>
    /// <param name="span">The time from the first row to the last.</param>
    /// <param name="latest">The next fit comes after this time at the latest; null for no such bound.</param>
    public void NoteFit(TimeSpan at, int rows, TimeSpan span, TimeSpan? latest)
    {
        var wait =
            rows < EnoughRows ? s_firstFits
            : span / PartsOfHistory > s_fits ? span / PartsOfHistory
            : s_fits;
        _dueAt = at + (latest < wait ? latest.Value : wait);
        _hasNews = false;
        _isUrgent = false;
    }

    /// <summary>The time to the next fit.</summary>
    public double SecondsLeft(TimeSpan at) => _isUrgent ? 0 : Math.Max(0, (_dueAt - at).TotalSeconds);
}
