using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Live.History;

/// <summary>Stores each change of the states that a dataset's devices send, such as doors, for seven days. Not thread-safe.</summary>
internal sealed class ChangeHistory(IStateStore state, string dataset)
{
    /// <summary>The collection of the days. Each can be read without the others.</summary>
    public const string Collection = "live_changes";

    /// <summary>The changes of a device's day. Its states share them evenly, so one that flaps does not displace the others.</summary>
    public const int MaxPerDay = 288;

    /// <summary>The size of a device's full days, with eight bytes for a change and a few short texts.</summary>
    public const int BytesOfDevice = Days * ((MaxPerDay * 8) + 256);

    private const int FewestOfState = 24;
    private const int LongestText = 40;
    private const int SecondsOfDay = 24 * 60 * 60;

    // Today and the seven days before it.
    private const int Days = 8;

    // The days that have changed since the last write, by their keys.
    private readonly Dictionary<string, ChangesOfDay> _unsaved = new(StringComparer.Ordinal);
    private long _savedMinute;

    /// <summary>The number of the day that has this time, since 1970.</summary>
    public static long DayOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / SecondsOfDay;

    /// <summary>Adds changes. Those of a minute share one write.</summary>
    /// <param name="now">The present time; <see cref="DateTimeOffset.MaxValue"/> at a stop.</param>
    public async Task AddAsync(
        IReadOnlyList<(string Level, LiveStateChange Change)> changes,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        foreach (var (level, change) in changes)
        {
            var day = await ReadAsync(level, DayOf(change.Time), cancellationToken);
            if (TryAdd(day, change))
            {
                _unsaved[KeyOf(level, day.Number)] = day;
            }
        }

        if (_unsaved.Count > 0 && MinuteChoice.MinuteOf(now) != _savedMinute)
        {
            _savedMinute = MinuteChoice.MinuteOf(now);
            await state.CommitAsync(
                [.. _unsaved.Select(static day => new StateChange(Collection, day.Key, Write(day.Value)))],
                cancellationToken
            );
            _unsaved.Clear();
        }
    }

    /// <summary>A device's changes in a period, the oldest first. The first change of each state may lie before the period.</summary>
    public async Task<IReadOnlyList<LiveStateChange>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var found = new List<LiveStateChange>();
        for (var number = Math.Max(DayOf(from) - 1, DayOf(to) - Days + 1); number <= DayOf(to); number++)
        {
            found.AddRange(ChangesOf(await ReadAsync(level, number, cancellationToken)));
        }

        return [.. found.GroupBy(static change => change.State).SelectMany(Within).OrderBy(static change => change.Time)];

        IEnumerable<LiveStateChange> Within(IEnumerable<LiveStateChange> ofState)
        {
            List<LiveStateChange> all = [.. ofState.Where(change => change.Time <= to)];
            var some = all[Math.Max(0, all.FindLastIndex(change => change.Time < from))..];
            return some.Where((change, index) => index == 0 || change.Text != some[index - 1].Text);
        }
    }

    /// <summary>Forgets a device.</summary>
    public async Task DropAsync(string level, CancellationToken cancellationToken)
    {
        List<StateChange> deletions = [.. Enumerable.Range(0, Days).Select(day => new StateChange(Collection, KeyOf(level, day), null))];
        deletions.ForEach(deletion => _unsaved.Remove(deletion.Key));
        await state.CommitAsync(deletions, cancellationToken);
    }

    /// <summary>Removes the changes that this run has stored before a jump of the clock, and returns them.</summary>
    public async Task<List<LiveStateChange>> TakeBackAsync(
        string level,
        ClockJump jump,
        EarlierDocuments earlier,
        CancellationToken cancellationToken
    )
    {
        var taken = new List<LiveStateChange>();
        for (var number = Math.Max(DayOf(jump.From), DayOf(jump.To) - Days); number <= DayOf(jump.To); number++)
        {
            var key = KeyOf(level, number);
            if (earlier.MayHaveChanged(Collection, key) && await ReadAsync(level, number, cancellationToken) is { States.Count: > 0 } day)
            {
                var rest = Checked(HistoryJson.Default.ChangesOfDay.TryRead(earlier.Of(Collection, key)), number);
                var before = ChangesOf(rest).ToHashSet();
                var isMoved = ChangesOf(day).Where(change => !before.Contains(change)).ToLookup(change => jump.Covers(change.Time));
                taken.AddRange(isMoved[true]);
                isMoved[false].ToList().ForEach(change => TryAdd(rest, change));
                var left = isMoved[false].Any() ? new(Collection, key, Write(rest)) : earlier.Restore(Collection, key);
                await state.CommitAsync([left], cancellationToken);
            }
        }

        return taken;
    }

    private static IEnumerable<LiveStateChange> ChangesOf(ChangesOfDay day)
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(day.Number * SecondsOfDay);
        return day.States.SelectMany(one =>
            one.Value.Seconds.Zip(one.Value.Values, (at, text) => new LiveStateChange(start.AddSeconds(at), one.Key, one.Value.Texts[text]))
        );
    }

    // An empty day replaces a damaged one, or that of another week.
    private static ChangesOfDay Checked(ChangesOfDay? day, long number) =>
        day?.Number == number && day.States?.Values.All(IsWhole) == true ? day : new(number, new(StringComparer.Ordinal));

    // The last change that fits makes the state unknown, so that no chart shows an outdated value for the rest of the day.
    private static bool TryAdd(ChangesOfDay day, LiveStateChange change)
    {
        if (!day.States.TryGetValue(change.State, out var one))
        {
            day.States[change.State] = one = new([], [], []);
        }

        var room = Math.Max(FewestOfState, MaxPerDay / day.States.Count) - one.Values.Count;
        var text = room > 0 ? RetainedForm.Cut(change.Text, LongestText) : null;
        if (one.Values is [.., var last] && one.Texts[last] == text)
        {
            return false;
        }

        if (!one.Texts.Contains(text))
        {
            one.Texts.Add(text);
        }

        one.Seconds.Add((int)(change.Time.ToUnixTimeSeconds() % SecondsOfDay));
        one.Values.Add(one.Texts.IndexOf(text));
        return true;
    }

    private static byte[] Write(ChangesOfDay day) => JsonSerializer.SerializeToUtf8Bytes(day, HistoryJson.Default.ChangesOfDay);

    // The keys form a ring of eight days, so a new day overwrites the oldest one.
    private string KeyOf(string level, long number) => $"{dataset}.{level}.{number % Days}";

    private async ValueTask<ChangesOfDay> ReadAsync(string level, long number, CancellationToken cancellationToken)
    {
        var key = KeyOf(level, number);
        var day = _unsaved.GetValueOrDefault(key)
            ?? HistoryJson.Default.ChangesOfDay.TryRead(await state.ReadAsync(Collection, key, cancellationToken));
        return Checked(day, number);
    }

    private static bool IsWhole(ChangesOfState? one) =>
        one is { Texts: { } texts, Seconds: not null, Values: { } values } && values.TrueForAll(at => at >= 0 && at < texts.Count);
}

/// <summary>The changes of one device on one day.</summary>
/// <param name="Number">The number of the day since 1970.</param>
/// <param name="States">The changes, by the name of their state.</param>
internal sealed record ChangesOfDay(long Number, Dictionary<string, ChangesOfState> States);

/// <summary>The changes of one state on one day.</summary>
/// <param name="Texts">Each value once; null for unknown.</param>
/// <param name="Seconds">The time of each change since midnight UTC.</param>
/// <param name="Values">The value of each change, as a place in <paramref name="Texts"/>.</param>
internal sealed record ChangesOfState(List<string?> Texts, List<int> Seconds, List<int> Values);
