using System.Text.Json.Serialization;

namespace FlameEdge.Live.Notifying;

/// <summary>A source's present alarm and its last reported alarm. Their difference determines the next message. Not thread-safe.</summary>
internal sealed class AlarmRecord
{
    /// <summary>The least time between two messages about a new alarm.</summary>
    public static readonly TimeSpan Apart = TimeSpan.FromMinutes(10);

    public required AlarmSource Source { get; set; }

    /// <summary>The alarm that is on.</summary>
    public LiveAlarm? Present { get; set; }

    /// <summary>The alarm of the last message, until its end is reported.</summary>
    public LiveAlarm? Reported { get; set; }

    /// <summary>The id of the reported alarm that a reported silence has interrupted.</summary>
    public string? InterruptedId { get; set; }

    /// <summary>When a new alarm was last reported.</summary>
    public DateTimeOffset? ReportedAt { get; set; }

    /// <summary>True if the last reported new alarm was for a class.</summary>
    public bool WasClass { get; set; }

    /// <inheritdoc cref="Notification.Skipped"/>
    public int Skipped { get; set; }

    /// <inheritdoc cref="Notification.Ending"/>
    public string? Ending { get; set; }

    /// <summary>No message is made before this time, because the alarm is likely to change by then.</summary>
    public DateTimeOffset? SettlesAt { get; set; }

    /// <summary>True if the present alarm, or its renewal, has not been reported.</summary>
    [JsonIgnore]
    public bool HasNews => Present is not null && !IsResumed && (!IsSame(Present, Reported) || Present.Renewed != Reported?.Renewed);

    private bool IsResumed => InterruptedId is not null && Present?.Id == InterruptedId;

    /// <summary>True if both are the same alarm. The time is ignored for alarms without an id, because a restart may change it.</summary>
    public bool IsSame(LiveAlarm? one, LiveAlarm? other) =>
        one?.Kind == other?.Kind && (Source.IsShared || one?.Kind is not ("class" or "unusual" or "test") || one.Time == other?.Time);

    /// <summary>The time until the next message, zero if it is due; null if there is nothing to report.</summary>
    public TimeSpan? DueIn(DateTimeOffset now)
    {
        if (!HasNews)
        {
            return IsResumed || (Present is null && Reported is not null) ? Until(SettlesAt, now) : null;
        }

        // People need the name of a fault at once, so a class alarm is not delayed by an earlier message without a class.
        var limit = Present?.Kind == "class" && !WasClass ? TimeSpan.Zero : Until(ReportedAt + Apart, now);
        return TimeSpan.FromTicks(Math.Max(limit.Ticks, Until(SettlesAt, now).Ticks));
    }

    /// <summary>The message that is due, if any. From this call on it counts as reported.</summary>
    public Notification? TakeDue(DateTimeOffset now)
    {
        if (DueIn(now) != TimeSpan.Zero || (Present ?? Reported) is not { } alarm)
        {
            return null;
        }

        var isNew = HasNews;
        var state =
            isNew ? (Reported is null ? Notification.Began : Notification.Changed)
            : Present is null ? Notification.Ended
            : Notification.Resumed;
        var message = Notification.Of(Source, state, alarm, now) with { Skipped = Skipped, Ending = Ending };
        if (isNew)
        {
            ReportedAt = now;
            WasClass = alarm.Kind == "class";
        }

        InterruptedId = Present?.Kind == "silent" ? Reported?.Id : null;
        Reported = Present;
        Skipped = 0;
        SettlesAt = null;
        return message;
    }

    /// <summary>True if the record no longer affects later messages.</summary>
    public bool IsSpent(DateTimeOffset now) =>
        Present is null && Reported is null && Skipped == 0 && Until(ReportedAt + Apart, now) == TimeSpan.Zero;

    // No wait is longer than Apart. A time further ahead means that the clock was set back.
    private static TimeSpan Until(DateTimeOffset? time, DateTimeOffset now) =>
        time - now is { } left && left > TimeSpan.Zero && left <= Apart ? left : TimeSpan.Zero;
}
