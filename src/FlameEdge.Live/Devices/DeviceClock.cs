namespace FlameEdge.Live.Devices;

/// <summary>The clocks of one device. All arguments come from the monitor's monotonic clock.</summary>
/// <param name="begunAt">When this run first saw the device.</param>
/// <param name="watchedBefore">How long earlier runs have watched it.</param>
internal sealed class DeviceClock(TimeSpan begunAt, TimeSpan watchedBefore)
{
    private readonly TimeSpan _offset = watchedBefore - begunAt;
    private TimeSpan _windowAt = begunAt;
    private TimeSpan _notListening;

    /// <summary>The total time for which the device has been watched.</summary>
    public TimeSpan Age(TimeSpan now) => now + _offset;

    /// <summary>
    /// The clock of <c>raiseAfter</c> and <c>clearAfter</c>. It stops while the agent cannot listen, so that an old window alone cannot
    /// raise or end an alarm. It catches up with the next window.
    /// </summary>
    public TimeSpan Seen(TimeSpan now) => now - _notListening;

    /// <summary>Records the arrival of a window.</summary>
    public void NoteWindow(TimeSpan now)
    {
        _windowAt = now;
        _notListening = TimeSpan.Zero;
    }

    /// <summary>Excludes a period in which the agent could not listen.</summary>
    public void Excuse(TimeSpan from, TimeSpan to) => _notListening += to - (from > _windowAt ? from : _windowAt);
}
