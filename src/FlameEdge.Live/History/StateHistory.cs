using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Live.History;

/// <summary>Stores each change of class, alarm, silence or pause of a dataset's devices for seven days. Not thread-safe.</summary>
internal sealed class StateHistory(IStateStore state, string dataset)
{
    /// <summary>The approximate maximum size of one device's states on disk.</summary>
    public const int MaxBytes = 32 * 1024;

    /// <summary>The collection of the days.</summary>
    public const string Collection = "live_states";

    private const int MaxPerDay = 96;
    private const int LongestText = 160;

    // Today and the seven days before it.
    private const int Days = 8;

    // If classes alternate, at most one per minute is kept. The interval grows with the number of states on that day.
    private static readonly TimeSpan s_shortest = TimeSpan.FromMinutes(1);
    private readonly Dictionary<string, StatesOfDay> _open = new(StringComparer.Ordinal);

    /// <summary>Adds the states that differ from their device's previous state; durable on completion.</summary>
    public async Task AddAsync(IEnumerable<(string Level, LiveEarlierState Shown)> states, CancellationToken cancellationToken)
    {
        var changes = new List<StateChange>();
        foreach (var (level, shown) in states)
        {
            var number = NumberOf(shown.Time);
            if (!_open.TryGetValue(level, out var day) || day.Number != number)
            {
                day = await ReadAsync(level, number, cancellationToken) ?? new(number, []);
            }

            if (With(day.States, shown with { Text = RetainedForm.Cut(shown.Text, LongestText) }) is { } changed)
            {
                _open[level] = day with { States = changed };
                changes.Add(new(Collection, KeyOf(level, number), Write(_open[level])));
            }
            else
            {
                _open[level] = day;
            }
        }

        if (changes.Count > 0)
        {
            await state.CommitAsync(changes, cancellationToken);
        }
    }

    /// <summary>A device's states in a period, the oldest first. The first state may have begun earlier.</summary>
    public async Task<IReadOnlyList<LiveEarlierState>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var found = new List<LiveEarlierState>();
        for (var number = NumberOf(to) - Days + 1; number <= NumberOf(to); number++)
        {
            found.AddRange(
                (
                    _open.TryGetValue(level, out var day) && day.Number == number ? day : await ReadAsync(level, number, cancellationToken)
                )?.States
                    ?? []
            );
        }

        var first = Math.Max(0, found.FindLastIndex(shown => shown.Time <= from));
        return [.. found.Skip(first).Where((shown, index) => shown.Time <= to && (index == 0 || !IsSame(shown, found[first + index - 1])))];
    }

    /// <summary>Forgets a device.</summary>
    public async Task DropAsync(string level, CancellationToken cancellationToken)
    {
        _open.Remove(level);
        await state.CommitAsync(
            [.. Enumerable.Range(0, Days).Select(number => new StateChange(Collection, KeyOf(level, number), null))],
            cancellationToken
        );
    }

    /// <summary>Removes the states that this run has stored before a jump of the clock, and returns them, the oldest first.</summary>
    public async Task<List<LiveEarlierState>> TakeBackAsync(
        string level,
        ClockJump jump,
        EarlierDocuments earlier,
        CancellationToken cancellationToken
    )
    {
        var taken = new List<LiveEarlierState>();
        _open.Remove(level);
        for (var number = Math.Max(NumberOf(jump.From), NumberOf(jump.To) - Days); number <= NumberOf(jump.To); number++)
        {
            var key = KeyOf(level, number);
            if (earlier.MayHaveChanged(Collection, key) && await ReadAsync(level, number, cancellationToken) is { } day)
            {
                var before = DayOf(earlier.Of(Collection, key), number)?.States ?? [];
                var isMoved = day.States.Except(before).ToLookup(shown => jump.Covers(shown.Time));
                taken.AddRange(isMoved[true]);
                var change = isMoved[false].Any()
                    ? new(Collection, key, Write(new(number, [.. before, .. isMoved[false]])))
                    : earlier.Restore(Collection, key);
                await state.CommitAsync([change], cancellationToken);
            }
        }

        return taken;
    }

    private static byte[] Write(StatesOfDay day) => JsonSerializer.SerializeToUtf8Bytes(day, StateHistoryJson.Default.StatesOfDay);

    private static StatesOfDay? DayOf(byte[]? document, long number) =>
        StateHistoryJson.Default.StatesOfDay.TryRead(document) is { States: not null } day && day.Number == number ? day : null;

    // Null if nothing has changed.
    private static List<LiveEarlierState>? With(List<LiveEarlierState> states, LiveEarlierState shown)
    {
        if (states.Count == 0)
        {
            return [shown];
        }

        var last = states[^1];
        if (IsSame(last, shown))
        {
            return null;
        }

        var isBrief = IsPlain(last) && IsPlain(shown) && shown.Time - last.Time < s_shortest * (1 + (states.Count / 2));
        return isBrief ? [.. states[..^1], shown with { Time = last.Time }] : [.. states.Count < MaxPerDay ? states : states[..^1], shown];
    }

    private static bool IsSame(LiveEarlierState one, LiveEarlierState other) =>
        one with { Time = default } == other with { Time = default };

    private static bool IsPlain(LiveEarlierState shown) => shown is { Kind: null, Silent: false, Paused: false };

    private static long NumberOf(DateTimeOffset time) => time.ToUnixTimeSeconds() / (24 * 60 * 60);

    // The keys form a ring of eight days, so a new day overwrites the oldest one.
    private string KeyOf(string level, long number) => $"{dataset}.{level}.{number % Days}";

    private async Task<StatesOfDay?> ReadAsync(string level, long number, CancellationToken cancellationToken) =>
        DayOf(await state.ReadAsync(Collection, KeyOf(level, number), cancellationToken), number);
}

/// <summary>The stored states of one device on one day.</summary>
/// <param name="Number">The number of the day since 1970.</param>
/// <param name="States">The device's states, the oldest first.</param>
internal sealed record StatesOfDay(long Number, List<LiveEarlierState> States);

/// <summary>JSON of earlier states, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(StatesOfDay))]
internal sealed partial class StateHistoryJson : JsonSerializerContext;
