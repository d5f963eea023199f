namespace FlameEdge.Live.Devices;

/// <summary>The times of one device. All arguments are of the monitor's clock, which is never set.</summary>
/// <param name="begunAt">When this run met the device.</param>
/// <param name="watchedBefore">How long earlier runs have watched it.</param>
internal sealed class DeviceClock(TimeSpan begunAt, TimeSpan watchedBefore)
{
    private readonly TimeSpan _offset = watchedBefore - begunAt;
    private TimeSpan _windowAt = begunAt;
    private TimeSpan _unheard;

    /// <summary>How long it has been watched in all.</summary>
    public TimeSpan Age(TimeSpan now) => now + _offset;

    /// <summary>
    /// The clock of <c>raiseAfter</c> and <c>clearAfter</c>. It stands still while the agent cannot listen, so that an old window alone
    /// raises and ends no alarm. It catches up with the next window.
    /// </summary>
    public TimeSpan Seen(TimeSpan now) => now - _unheard;

    /// <summary>A window has come.</summary>
    public void NoteWindow(TimeSpan now)
    {
        _windowAt = now;
        _unheard = TimeSpan.Zero;
    }

    /// <summary>The agent could not listen in this time.</summary>
    public void Excuse(TimeSpan from, TimeSpan to) => _unheard += to - (from > _windowAt ? from : _windowAt);
}
