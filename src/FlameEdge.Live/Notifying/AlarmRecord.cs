using System.Text.Json.Serialization;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>A source's present alarm and its last reported alarm. Their difference determines the next message. Not thread-safe.</summary>
internal sealed class AlarmRecord
{
    /// <summary>The least time between two messages about a new alarm.</summary>
    public static readonly TimeSpan Apart = TimeSpan.FromMinutes(10);

    // The least time between two messages about devices that join the alarm of all.
    private static readonly TimeSpan s_joinsApart = TimeSpan.FromMinutes(1);

    public required AlarmSource Source { get; set; }

    /// <summary>The alarm that is on.</summary>
    public LiveAlarm? Present { get; set; }

    /// <summary>The alarm of the last message, until its end is reported.</summary>
    public LiveAlarm? Reported { get; set; }

    /// <summary>The device's last incident; null for none.</summary>
    public LiveIncident? Incident { get; set; }

    /// <summary>True while the present alarm rests.</summary>
    public bool IsResting { get; set; }

    /// <summary>The id of the incident whose end was the last message; otherwise null.</summary>
    public string? ClearedId { get; set; }

    /// <summary>True if the reported alarm has returned after an all-clear. The next all-clear waits, so that it cannot flicker.</summary>
    public bool HasReturned { get; set; }

    /// <summary>The id of the reported alarm that a reported silence has interrupted.</summary>
    public string? InterruptedId { get; set; }

    /// <summary>When a new alarm was last reported.</summary>
    public DateTimeOffset? ReportedAt { get; set; }

    /// <summary>The kinds that were reported since the last quiet time of <see cref="Apart"/>.</summary>
    public string[]? ReportedKinds { get; set; }

    /// <inheritdoc cref="Notification.Reason"/>
    public string? Reason { get; set; }

    /// <inheritdoc cref="Notification.Skipped"/>
    public int Skipped { get; set; }

    /// <inheritdoc cref="Notification.LongestMissed"/>
    public MissedAlarm? LongestMissed { get; set; }

    /// <summary>When a webhook was last reminded of the reported alarm.</summary>
    public DateTimeOffset? RemindedAt { get; set; }

    /// <summary>The id of the last question that was sent.</summary>
    public string? QuestionId { get; set; }

    /// <inheritdoc cref="Notification.Ending"/>
    public string? Ending { get; set; }

    /// <summary>No message is made before this time, because the alarm is likely to change by then.</summary>
    public DateTimeOffset? SettlesAt { get; set; }

    /// <summary>True if a cause of the present alarm, or its renewal, has not been reported.</summary>
    [JsonIgnore]
    public bool HasNews => News.Any();

    /// <summary>The causes that have not been reported. A class that people have named or acknowledged is no news.</summary>
    [JsonIgnore]
    public IEnumerable<LiveAlarm> News =>
        WorthAMessage(Present).Where(cause => !IsReported(cause) && !(cause.Is(CauseKind.Class) && cause.Acknowledged is not null));

    // An alarm that returns after its all-clear is sent at once, because that message is out of date.
    private bool IsReturn => Reported is null && ClearedId is not null && Present?.IncidentId == ClearedId;

    private LiveAlarm? Gone => WorthAMessage(Reported).FirstOrDefault(cause => Present?.Causes.Any(one => IsSame(one, cause)) != true);

    /// <summary>True if both are the same cause. The time is ignored for missing values, because a restart may change it.</summary>
    public bool IsSame(LiveAlarm? one, LiveAlarm? other) =>
        one?.Kind == other?.Kind
        && (one is null || Source is { IsShared: true } or { Dataset: null } || one.Is(CauseKind.Silence) || one.Time == other?.Time);

    /// <summary>The time until the next message, zero if it is due; null if there is nothing to report.</summary>
    public TimeSpan? DueIn(DateTimeOffset now)
    {
        if (!HasNews)
        {
            var isHeld = HasReturned && Present is null && Reason is null;
            return Gone is not null ? Until(isHeld ? ReportedAt + Apart : SettlesAt, now)
                : LongestMissed is not null ? Until(ReportedAt + Apart, now)
                : null;
        }

        // People need the name of a fault at once, so only a message of its own kind delays it.
        var apart = Source.IsShared && IsSame(Present, Reported) ? s_joinsApart : Apart;
        var limit =
            IsReturn || News.Any(cause => cause.Is(CauseKind.Test) || (NamesFault(cause) && ReportedKinds?.Contains(cause.Kind) != true))
                ? TimeSpan.Zero
                : Until(ReportedAt + apart, now);
        return TimeSpan.FromTicks(Math.Max(limit.Ticks, Until(SettlesAt, now).Ticks));
    }

    /// <summary>The message that is due, if any. From this call on it counts as reported.</summary>
    public Notification? TakeDue(DateTimeOffset now)
    {
        if (DueIn(now) != TimeSpan.Zero)
        {
            return null;
        }

        if ((!HasNews && Gone is null) || (Present ?? Reported) is not { } alarm)
        {
            return TakeMissed(now);
        }

        var state = (HasNews, Reported, Present) switch
        {
            (true, null, _) => Notification.Began,
            (true, _, _) => Notification.Changed,
            (_, _, null) => Notification.Ended,
            _ => Notification.Resumed,
        };
        var message = MessageOf(state, alarm, now);
        if (Gone is { } gone)
        {
            var isPartOver = state == Notification.Resumed && !gone.Is(CauseKind.Silence);
            message = message with
            {
                Ending = Ending ?? (isPartOver ? $"this has ended: {gone.TextOf(Source.Name).Words}" : null),
                Reason = Reason,
            };
        }

        if (News.Any(static cause => !cause.Is(CauseKind.Test)))
        {
            var earlier = Until(ReportedAt + Apart, now) > TimeSpan.Zero ? ReportedKinds : null;
            ReportedKinds = [.. News.Select(static cause => cause.Kind).Union(earlier ?? [])];
            ReportedAt = now;
            RemindedAt = null;
        }

        HasReturned = state == Notification.Began ? IsReturn : HasReturned && Present is not null;
        ClearedId =
            state == Notification.Ended ? alarm.IncidentId ?? ClearedId
            : alarm.Is(CauseKind.Test) ? ClearedId
            : null;
        InterruptedId = Present is { Others: null } && Present.Is(CauseKind.Silence) ? Reported?.Id : null;
        Reported = Present;
        SettlesAt = null;
        Ending = null;
        Reason = null;

        // People do not read a test closely, so it does not count real alarms.
        return alarm.Is(CauseKind.Test) ? message : WithSkipped(message, Skipped);
    }

    /// <summary>Gives the reported alarm the present words of its causes, and the real durations of those that have ended.</summary>
    /// <param name="ends">The ends of its causes.</param>
    public void Refresh(IReadOnlyList<AlarmEvent> ends)
    {
        if (Reported is not null && !Source.IsShared && !HasNews && Gone is null)
        {
            Reported = Present;
        }
        else if (Reported is { } reported && ends.Count > 0)
        {
            Reported = WithLength(reported) with { Others = reported.Others?.Select(WithLength).ToList() };
        }

        LiveAlarm WithLength(LiveAlarm cause) =>
            ends.FirstOrDefault(end => IsSame(end.Cause.InSeconds(), cause))?.Cause.Parts?.Lasted is { } lasted
                ? cause.With(Source.Name, cause.TextOf(Source.Name).After(lasted))
                : cause;
    }

    /// <summary>A message about an alarm of this source, with its incident.</summary>
    public Notification MessageOf(string state, LiveAlarm alarm, DateTimeOffset now) =>
        Notification.Of(Source, state, alarm, now) with
        {
            Incident =
                Incident is not { } incident || incident.Id != alarm.IncidentId ? null
                : state == Notification.Ended ? incident with { State = LiveIncident.Closed }
                : incident,
        };

    /// <summary>Counts a cause that has ended before it was reported.</summary>
    public void Skip(LiveAlarm cause, DateTimeOffset now)
    {
        var lasted = (now - (cause.Renewed ?? cause.Time)).Duration();
        Skipped++;
        LongestMissed = LongestMissed?.Lasted > lasted ? LongestMissed : new(cause with { Others = null }, lasted);
    }

    /// <summary>The message about alarms that have ended before they were reported; null for none. It does not use the limit.</summary>
    public Notification? TakeMissed(DateTimeOffset now) =>
        LongestMissed is { } missed ? WithSkipped(MessageOf(Notification.Missed, missed.Alarm, now), Skipped - 1) : null;

    /// <summary>True if the record no longer affects later messages.</summary>
    public bool IsSpent(DateTimeOffset now) =>
        Present is null && Reported is null && Skipped == 0 && QuestionId is null && Until(ReportedAt + Apart, now) == TimeSpan.Zero;

    private Notification WithSkipped(Notification message, int count)
    {
        message = message with { Skipped = count, LongestMissed = LongestMissed };
        Skipped = 0;
        LongestMissed = null;
        return message;
    }

    private static bool NamesFault(LiveAlarm cause) => cause.Is(CauseKind.Class) || cause.Is(CauseKind.State) || cause.Is(CauseKind.Limit);

    // Unusual behaviour that begins with a class or a broken limit is the same fault.
    private static IEnumerable<LiveAlarm> WorthAMessage(LiveAlarm? alarm) =>
        alarm?.Causes.Where(cause =>
            !cause.Is(CauseKind.Behaviour)
            || !alarm.Causes.Any(other => (other.Is(CauseKind.Class) || other.Is(CauseKind.Limit)) && cause.Time - other.Time < Apart)
        )
        ?? [];

    private bool IsReported(LiveAlarm cause) =>
        (InterruptedId is not null && cause.Id == InterruptedId)
        || Reported?.Causes.Any(one => IsSame(one, cause) && !HasGrown(one, cause)) == true;

    // A further check of the same behaviour is no news. The time of a shared alarm's renewal goes back when its newest device leaves.
    private bool HasGrown(LiveAlarm reported, LiveAlarm cause) =>
        (cause.Severity == AlarmWords.Major && reported.Severity != AlarmWords.Major)
        || (cause.Renewed is not null && !(cause.Renewed <= reported.Renewed) && (Source.IsShared || !cause.Is(CauseKind.Behaviour)));

    // No wait is longer than Apart. A time further ahead means that the clock was set back.
    private static TimeSpan Until(DateTimeOffset? time, DateTimeOffset now) =>
        time - now is { } left && left > TimeSpan.Zero && left <= Apart ? left : TimeSpan.Zero;
}
