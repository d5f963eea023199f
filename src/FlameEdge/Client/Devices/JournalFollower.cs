using FlameEdge.Diagnostics;
using FlameEdge.Live.Journal;

namespace FlameEdge.Client.Devices;

/// <summary>Finds the changes of alarms that one agent has added to its journal since the last call. Not thread-safe.</summary>
/// <param name="since">The first call begins at the first entry at or after this time.</param>
/// <param name="read">Reads the journal for a period, with a limit of entries, back to a known number.</param>
internal sealed class JournalFollower(
    string agent,
    DateTimeOffset since,
    Func<TimeSpan, int, long?, CancellationToken, Task<JournalReading>> read,
    TimeProvider time
)
{
    /// <summary>The most entries of one call. An agent sends the newest first, so all are in memory before the first is used.</summary>
    public const int MaxEntries = 50_000;

    // The agent counts a period back from the moment at which a request reaches it.
    private static readonly TimeSpan s_slack = TimeSpan.FromMinutes(1);

    private DateTimeOffset _since = since;
    private JournalEntry? _last;
    private bool _isEmpty;

    /// <summary>True if the last call could not read the journal.</summary>
    public bool IsDelayed { get; private set; }

    /// <summary>The new changes, the oldest first, with notices of those that are missing.</summary>
    /// <param name="isLost">True if the agent is known to be away, so that it is not asked.</param>
    public async Task<IReadOnlyList<AlarmChange>> ReadAsync(bool isLost, CancellationToken cancellationToken)
    {
        try
        {
            return isLost ? Delay("is lost; check that it runs and reaches the broker")
                : _last is null && !_isEmpty ? await BeginAsync(cancellationToken)
                : await ContinueAsync(cancellationToken);
        }
        catch (ChannelException error)
        {
            return Delay($"cannot be asked: {error.Message}");
        }
    }

    private static bool IsSame(JournalEntry one, JournalEntry other) =>
        (one.Number, one.Event, one.Dataset, one.Device, one.Kind, one.IncidentId)
        == (other.Number, other.Event, other.Dataset, other.Device, other.Kind, other.IncidentId);

    // The newest entry gives the place. Later calls go by numbers, which do not depend on any clock.
    private async Task<IReadOnlyList<AlarmChange>> BeginAsync(CancellationToken cancellationToken)
    {
        var newest = await read(JournalArchive.Kept, 1, null, cancellationToken);
        var ticks = Math.Clamp((time.GetUtcNow() - _since + s_slack).Ticks, s_slack.Ticks, JournalArchive.Kept.Ticks);
        var period = newest is { IsAnswered: true, Entries.Count: > 0 }
            ? await read(new(ticks), MaxEntries, null, cancellationToken)
            : newest;
        if (!period.IsAnswered)
        {
            return Delay(period.Problem);
        }

        IsDelayed = false;
        _last = newest.Entries is [var first, ..] ? first : null;
        _isEmpty = _last is null;
        var why = period.HasMore ? $"has more than {MaxEntries} entries in this period, so the older ones are left out" : period.Problem;
        if (period.Entries.LastOrDefault(entry => entry.Number <= _last?.Number && entry.Time >= _since) is not { } begin)
        {
            return ChangesOf([], why);
        }

        JournalEntry[] entries = [.. period.Entries.Where(entry => entry.Number >= begin.Number && entry.Number <= _last?.Number)];
        if (entries.Length > _last?.Number - begin.Number)
        {
            return ChangesOf(entries, why);
        }

        // Each dataset has its own clock, so later entries can have times before the period.
        _last = begin;
        return [.. ChangesOf([begin], why), .. await ReadAsync(isLost: false, cancellationToken)];
    }

    private async Task<IReadOnlyList<AlarmChange>> ContinueAsync(CancellationToken cancellationToken)
    {
        var known = _last?.Number ?? -1;
        var reading = await read(JournalArchive.Kept, MaxEntries, known, cancellationToken);
        if (!reading.IsAnswered)
        {
            return Delay(reading.Problem);
        }

        IsDelayed = false;
        if (_last is { } last && reading.Entries.FirstOrDefault(entry => entry.Number <= known) is { } reached && !IsSame(reached, last))
        {
            _last = null;
            _isEmpty = false;
            _since = last.Time;
            var notice = ChangesOf([], "has lost or replaced its journal, so changes may be missing or come twice");
            return [.. notice, .. await BeginAsync(cancellationToken)];
        }

        JournalEntry[] added = [.. reading.Entries.Where(entry => entry.Number > known)];
        if (added is not [var newest, ..])
        {
            return [];
        }

        // A journal that seemed empty may have had entries that are too old to be sent.
        var lost = newest.Number - (_last is null && !reading.HasMore ? added[^1].Number - 1 : known) - added.Length;
        _last = newest;
        return ChangesOf(added, lost > 0 ? $"cannot send {lost} entries of its journal: they were too many, too old or damaged" : null);
    }

    private AlarmChange[] ChangesOf(IEnumerable<JournalEntry> newestFirst, string? whyMissed) =>
        [
            .. whyMissed is null ? [] : new[] { Notice(AlarmChangeType.Missed, whyMissed) },
            .. newestFirst.Reverse().Select(entry => AlarmChange.Of(agent, entry)).OfType<AlarmChange>(),
        ];

    // One notice is enough for an outage.
    private AlarmChange[] Delay(string? why)
    {
        var wasDelayed = IsDelayed;
        IsDelayed = true;
        return wasDelayed ? [] : [Notice(AlarmChangeType.Delayed, why ?? "does not answer")];
    }

    private AlarmChange Notice(AlarmChangeType type, string why) =>
        AlarmChange.Notice(type, agent, $"the agent '{agent}' {why}", time.GetUtcNow());
}
