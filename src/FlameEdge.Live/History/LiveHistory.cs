using System.Runtime.CompilerServices;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Stores one row per minute of the last seven days for each device of a dataset. Not thread-safe.</summary>
/// <remarks>Rows are stored in parts of ten minutes. If a week does not fit into <see cref="Space"/>, fewer parts stay.</remarks>
/// <param name="values">The names of a window's values. A part also keeps the values that it has under other names.</param>
internal sealed class LiveHistory(IStateStore state, string dataset, IReadOnlyList<string> values) : IWindowHistory
{
    /// <summary>How far back the history reaches.</summary>
    public static readonly TimeSpan Remembered = TimeSpan.FromDays(Days);

    /// <summary>The collection of the parts. Each can be read without the others.</summary>
    public const string Collection = "live_history";

    /// <summary>The parts of a week.</summary>
    public const int Parts = Days * 24 * 60 / HistoryPart.Minutes;

    private const int Days = 7;

    // After a start each device may have hundreds of old parts. Those of thousands of devices do not fit one commit.
    private const int MaxDeletedAtOnce = 8192;

    private readonly HistoryForms _forms = new(state, dataset, values);
    private readonly Dictionary<string, Part> _open = new(StringComparer.Ordinal);

    // For each device, the number of expired parts that may still be on disk.
    private readonly Dictionary<string, long> _outdated = new(StringComparer.Ordinal);

    // For each device, the numbers before its oldest part. No fit searches there.
    private readonly Dictionary<string, (long From, long Until)> _empty = new(StringComparer.Ordinal);
    private long _partsKept = Parts;
    private bool _isFormStored;

    /// <inheritdoc/>
    public HistorySpace Space { get; } = new(values.Count);

    /// <summary>The start of a device's history. The part with the newest row has replaced the part from seven days earlier.</summary>
    public static DateTimeOffset OldestKept(DateTimeOffset now, DateTimeOffset newest, long partsKept) =>
        HistoryPart.StartOf(Math.Max(NumberOf(now) - partsKept, NumberOf(newest) - Parts + 1));

    /// <inheritdoc/>
    public void NoteNew(string level) => _empty.TryAdd(level, (long.MinValue, _open.ContainsKey(level) ? long.MinValue : long.MaxValue));

    /// <inheritdoc/>
    public DateTimeOffset BeginningOf(string level) =>
        _empty.GetValueOrDefault(level) switch
        {
            (long.MinValue, long.MaxValue) => DateTimeOffset.MaxValue,
            (long.MinValue, not long.MinValue and var until) => HistoryPart.StartOf(until),
            _ => DateTimeOffset.MinValue,
        };

    /// <summary>Adds rows; durable on completion. A late row joins the row that its minute has already.</summary>
    public Task AddAsync(IReadOnlyList<(string Level, HistoryRow Row)> rows, CancellationToken cancellationToken) =>
        rows.Count + _outdated.Count == 0 && PartsKept() == _partsKept ? Task.CompletedTask : WriteAsync(rows, cancellationToken);

    /// <inheritdoc/>
    public async Task<IReadOnlyList<HistoryRow>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var found = new List<HistoryRow>();
        var first = FirstOf(from, to);
        var isKnown = _empty.TryGetValue(level, out var empty) && empty.From <= first;
        long? oldest = null;
        await foreach (
            var part in PartsAsync(level, isKnown ? Math.Max(first, empty.Until) : first, to, withSpread: false, cancellationToken)
        )
        {
            oldest ??= part.Number;
            var windows = ValuePlaces.Narrow(part.Rows, part.Names, values).Where(ValuePlaces.HasWindow);
            found.AddRange(windows.Where(row => row.Time >= from && row.Time <= to));
        }

        if (!isKnown)
        {
            _empty[level] = (first, oldest ?? NumberOf(to) + 1);
        }

        return Sorted(found);
    }

    /// <inheritdoc/>
    public async Task<(IReadOnlyList<HistoryRow> Rows, IReadOnlyList<string> Others)> ReadWholeAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var parts = await PartsAsync(level, FirstOf(from, to), to, withSpread: true, cancellationToken).ToListAsync(cancellationToken);
        var names = parts.Aggregate(values, static (all, part) => ValuePlaces.Join(all, part.Names));
        var rows = parts.SelectMany(part => ValuePlaces.Convert(part.Rows, part.Names, names));
        return (Sorted([.. rows.Where(row => row.Time >= from && row.Time <= to)]), [.. names.Skip(values.Count)]);
    }

    /// <inheritdoc/>
    public async Task<bool> MarkAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        bool isUnusual,
        CancellationToken cancellationToken
    )
    {
        var changes = new List<StateChange>();
        await foreach (var part in PartsAsync(level, FirstOf(from, to), to, withSpread: true, cancellationToken))
        {
            if (part.Rows.Exists(IsOther))
            {
                part.Rows = part.Rows.ConvertAll(row => IsOther(row) ? row with { IsUnusual = isUnusual } : row);
                changes.AddRange(ChangesOf(level, part));
            }
        }

        await CommitAsync(changes, cancellationToken);
        return changes.Count > 0;

        bool IsOther(HistoryRow row) => row.Time >= from && row.Time <= to && row.IsUnusual != isUnusual;
    }

    /// <inheritdoc/>
    public async Task DropAsync(string level, CancellationToken cancellationToken)
    {
        _open.Remove(level);
        _outdated.Remove(level);
        _empty.Remove(level);
        await state.CommitAsync(
            [.. Enumerable.Range(0, Parts).Select(number => new StateChange(Collection, KeyOf(level, number), null))],
            cancellationToken
        );
    }

    /// <summary>Removes the rows that this run has stored before a jump of the clock, and returns them, the oldest first.</summary>
    public async Task<List<HistoryRow>> TakeBackAsync(
        string level,
        ClockJump jump,
        EarlierDocuments earlier,
        CancellationToken cancellationToken
    )
    {
        var taken = new List<HistoryRow>();
        var changes = new List<StateChange>();

        // Only the last week of a long run is still stored. The jump reaches one part beyond that.
        var first = Math.Max(NumberOf(jump.From), NumberOf(jump.To) - Parts - 1);
        await foreach (var part in PartsAsync(level, first, jump.To, withSpread: true, cancellationToken))
        {
            var key = KeyOf(level, part.Number);
            if (!earlier.MayHaveChanged(Collection, key))
            {
                continue;
            }

            var count = (await PartOfAsync(earlier.Of(Collection, key), part.Number, withSpread: false, cancellationToken)).Rows.Count;
            var isMoved = part.Rows.Index().ToLookup(one => one.Index >= count && jump.Covers(one.Item.Time), static one => one.Item);
            taken.AddRange(ValuePlaces.Narrow([.. isMoved[true]], part.Names, values));
            part.Rows = [.. isMoved[false]];
            changes.AddRange(part.Rows.Count > 0 ? ChangesOf(level, part) : [earlier.Restore(Collection, key)]);
        }

        await CommitAsync(changes, cancellationToken);
        return Sorted(taken);
    }

    private static long NumberOf(DateTimeOffset time) => HistoryPart.NumberOf(time);

    // Late rows and the windows of questions are stored after newer ones.
    private static List<HistoryRow> Sorted(List<HistoryRow> rows)
    {
        for (var at = 1; at < rows.Count; at++)
        {
            if (rows[at - 1].Time >= rows[at].Time)
            {
                rows.Sort(static (one, other) => one.Time.CompareTo(other.Time));
                break;
            }
        }

        return rows;
    }

    private async Task WriteAsync(IReadOnlyList<(string Level, HistoryRow Row)> rows, CancellationToken cancellationToken)
    {
        var changed = new Dictionary<(string Level, long Number), Part>();
        foreach (var (level, row) in rows)
        {
            var number = NumberOf(row.Time);
            var present = NumberOf(row.Arrival ?? row.Time);
            if (_open.GetValueOrDefault(level)?.Number is var last && last != present)
            {
                // Counts the parts that have expired since the last part. After a start, any part may have expired.
                _open[level] = changed.GetValueOrDefault((level, present))
                    ?? await ReadAsync(level, present, withSpread: true, cancellationToken);
                _outdated[level] = _outdated.GetValueOrDefault(level) + Math.Max(0, present - (last ?? 0));
            }

            if (number == present || number > present - PartsKept())
            {
                var part = changed.GetValueOrDefault((level, number))
                    ?? await ReadAsync(level, number, withSpread: true, cancellationToken);
                Add(part, row);
                changed[(level, number)] = part;
            }

            if (_empty.TryGetValue(level, out var empty) && number < empty.Until)
            {
                _empty[level] = (empty.From, number);
            }
        }

        var changes = TakeOutdated();
        changes.AddRange(changed.SelectMany(part => ChangesOf(part.Key.Level, part.Value)));
        await CommitAsync(changes, cancellationToken);
    }

    private void Add(Part part, HistoryRow row)
    {
        var minute = MinuteChoice.MinuteOf(row.Time);
        var same = row.Arrival is null ? -1 : part.Rows.FindLastIndex(other => MinuteChoice.MinuteOf(other.Time) == minute);
        var length = Space.MinutesOfSpread(_open.Count);
        var shared = length > 1 && (row.Spread is not null || same >= 0) ? part.Rows.FindIndex(HasSpreadOfThatTime) : -1;
        var joined = shared >= 0 ? shared : same;
        row = part.Names == values ? row : new ValuePlaces(values, part.Names).Pick(row);
        if (joined >= 0)
        {
            part.Rows[joined] = part.Rows[joined] with { Spread = RowSum.Of([part.Rows[joined], row]) };
        }

        if (same < 0)
        {
            part.Rows.Add(joined < 0 ? row : row with { Spread = null });
        }

        bool HasSpreadOfThatTime(HistoryRow other) =>
            other.Spread is not null && MinuteChoice.MinuteOf(other.Time) / length == minute / length;
    }

    private IEnumerable<StateChange> ChangesOf(string level, Part part)
    {
        var document = HistoryPart.Write(_forms.KeyOf(part.Names), part.Number, part.Rows, part.Names.Count);
        var change = new StateChange(Collection, KeyOf(level, part.Number), document);
        return part.Names == values ? [change] : [change, _forms.Change(part.Names)];
    }

    private async Task CommitAsync(List<StateChange> changes, CancellationToken cancellationToken)
    {
        if (changes.Count > 0)
        {
            await state.CommitAsync(_isFormStored ? changes : [.. changes, _forms.Change(values)], cancellationToken);
            _isFormStored = true;
        }
    }

    // A part replaces the one from seven days earlier, so no parts are left over after a device or the agent has stopped.
    private string KeyOf(string level, long number) => $"{dataset}.{level}.{number % Parts}";

    private long PartsKept() => Space.PartsKept(_open.Count);

    private long FirstOf(DateTimeOffset from, DateTimeOffset to) => Math.Max(NumberOf(from), NumberOf(to) - PartsKept());

    private List<StateChange> TakeOutdated()
    {
        var deletions = new List<StateChange>();
        var kept = PartsKept();
        if (kept < _partsKept)
        {
            // Further devices or hourly figures have taken space, so parts expire early.
            foreach (var level in _open.Keys)
            {
                _outdated[level] = _outdated.GetValueOrDefault(level) + _partsKept - kept;
            }
        }

        _partsKept = kept;
        foreach (var (level, count) in _outdated.TakeWhile(_ => deletions.Count < MaxDeletedAtOnce))
        {
            // A clock that is not set cannot tell which parts of earlier runs have expired.
            var expired = _open[level].Number < NumberOf(RunClock.Released) ? 1 : count;
            for (var back = kept; back < Math.Min(Parts, kept + expired); back++)
            {
                deletions.Add(new(Collection, KeyOf(level, _open[level].Number - back), null));
            }

            _outdated.Remove(level);
        }

        return deletions;
    }

    // The parts that have rows.
    private async IAsyncEnumerable<Part> PartsAsync(
        string level,
        long first,
        DateTimeOffset to,
        bool withSpread,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        for (var number = first; number <= NumberOf(to); number++)
        {
            if (await ReadAsync(level, number, withSpread, cancellationToken) is { Rows.Count: > 0 } part)
            {
                yield return part;
            }
        }
    }

    private async ValueTask<Part> ReadAsync(string level, long number, bool withSpread, CancellationToken cancellationToken)
    {
        if (_open.TryGetValue(level, out var open) && open.Number == number)
        {
            return open;
        }

        var document = await state.ReadAsync(Collection, KeyOf(level, number), cancellationToken);
        return await PartOfAsync(document, number, withSpread, cancellationToken);
    }

    // The part is empty if the document holds that of another week.
    private async ValueTask<Part> PartOfAsync(byte[]? document, long number, bool withSpread, CancellationToken cancellationToken)
    {
        if (
            HistoryPart.Read(document) is not { } stored
            || stored.Number != number
            || await _forms.ReadAsync(stored.Form, cancellationToken) is not { } names
        )
        {
            return new(number, values, []);
        }

        var all = ValuePlaces.Join(values, names);
        return new(number, all, ValuePlaces.Convert(stored.RowsOf(names.Count, withSpread), names, all));
    }

    // The names begin with the present ones. They are the same object if the part has no others.
    private sealed class Part(long number, IReadOnlyList<string> names, List<HistoryRow> rows)
    {
        public long Number => number;

        public IReadOnlyList<string> Names => names;

        public List<HistoryRow> Rows { get; set; } = rows;
    }
}
