namespace FlameEdge.Live.Devices;

/// <summary>Delays an alarm of a backlog for a moment, because the next reading may show that it is over. Not thread-safe.</summary>
internal sealed class BacklogWait
{
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_longest = TimeSpan.FromMilliseconds(500);

    private TimeSpan _readAt;
    private TimeSpan? _changedAt;

    /// <summary>True while a message of a backlog is being read.</summary>
    public bool IsReading { get; private set; }

    /// <summary>Records that a message of a backlog begins.</summary>
    public void Begin(TimeSpan now)
    {
        IsReading = true;
        _readAt = now;
    }

    /// <summary>Records that a message is read.</summary>
    public void End() => IsReading = false;

    /// <summary>Records that a reading has begun or ended a fault.</summary>
    public void NoteChange(TimeSpan now) => _changedAt ??= IsReading ? now : null;

    /// <summary>Records that a turn has taken the changes.</summary>
    public void NoteTurn() => _changedAt = null;

    /// <summary>The time until the next turn may begin; zero or less for now.</summary>
    public TimeSpan Left(TimeSpan now) =>
        _changedAt is { } at ? new TimeSpan(Math.Min((_readAt + s_quiet).Ticks, (at + s_longest).Ticks)) - now : TimeSpan.Zero;
}
