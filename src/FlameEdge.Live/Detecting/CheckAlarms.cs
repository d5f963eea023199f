namespace FlameEdge.Live.Detecting;

/// <summary>Tracks which checks of a device are on. All times use the same clock as <c>raiseAfter</c>.</summary>
internal sealed class CheckAlarms
{
    // Without clearAfter, a check goes off after this many windows, but within the two times below.
    private const int ClearWindows = 12;
    private static readonly TimeSpan s_soonestClear = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_latestClear = TimeSpan.FromHours(1);
    private static readonly HeldState s_off = new(TimeSpan.Zero, TimeSpan.Zero);
    private readonly DetectorSettings _settings;

    // Most checks of a large fleet have never had a cause, so a check gets a state of its own only with its first one.
    private HeldState?[]? _states;

    // The checks that were on when the values stopped.
    private CheckMemory[] _suspended = [];

    // The checks that are about to go on or off. Each window asks several times, and nearly always there are none.
    private CheckSet _changing;

    /// <param name="settings">How long a cause must last to raise an alarm, and be absent to clear it.</param>
    /// <param name="memory">The state that an earlier run stored.</param>
    public CheckAlarms(DetectorSettings settings, IReadOnlyList<CheckMemory> memory, TimeSpan now)
    {
        _settings = settings;
        Restore(memory, now);
    }

    /// <summary>True if any check is on.</summary>
    public bool IsOn => On.Bits != 0;

    /// <summary>True if any check is on or about to go on.</summary>
    public bool IsInDoubt => (On.Bits | _changing.Bits) != 0;

    /// <summary>True while checks wait for the first window after a silence.</summary>
    public bool IsSuspended => _suspended.Length > 0;

    /// <summary>The earliest time at which the cause of an active check began; null if all checks are off.</summary>
    public TimeSpan? Since => IsOn ? Earliest(static state => state.Since) : null;

    /// <summary>The earliest time at which a pending change of a check began; null if no check is about to go on or off.</summary>
    public TimeSpan? ChangingSince => _changing.Bits == 0 ? null : Earliest(static state => state.ChangingSince);

    /// <summary>When the next check goes on or off without a further window; null if none does.</summary>
    public TimeSpan? ChangesAt => _changing.Bits == 0 ? null : Earliest(static state => state.ChangesAt);

    /// <summary>The checks that are on.</summary>
    public CheckSet On { get; private set; }

    /// <summary>The state of one check. Only this class may change it.</summary>
    public HeldState this[Check check] => _states?[(int)check] ?? s_off;

    /// <summary>The severity of all checks together, with those that are on as its reasons.</summary>
    public Assessment Assess()
    {
        // False if the last window keeps no check on, and turns none on.
        var isAnomalous = On.Bits != _changing.Bits;
        return IsOn
            ? new(isAnomalous ? Severity.Alarm : Severity.Clearing, Since, (ReasonCodes)On.Bits)
            : new(isAnomalous ? Severity.Pending : Severity.Normal, null, ReasonCodes.None);
    }

    /// <summary>Records whether a check's cause is present now. <paramref name="step"/> is the usual time between windows.</summary>
    public void Update(Check check, bool isConditionMet, TimeSpan step, TimeSpan now)
    {
        if (!isConditionMet && !On.Has(check) && !_changing.Has(check))
        {
            return;
        }

        var state = _states?[(int)check] ?? Open(check, null, now);
        state.ClearAfter = _settings.ClearAfter ?? new(Math.Clamp(ClearWindows * step.Ticks, s_soonestClear.Ticks, s_latestClear.Ticks));
        state.Update(isConditionMet, now);
        Note(check);
    }

    /// <summary>Turns all checks off until <see cref="Resume"/>, because the device's values have stopped.</summary>
    public void Suspend(TimeSpan now)
    {
        if (IsInDoubt)
        {
            _suspended = [.. Save(now).Where(static check => check.Held.OnSeconds is not null)];
            Restore([], now);
        }
    }

    /// <summary>Resumes after a silence. A check that was on is turned on again at once if its cause is still present.</summary>
    public void Resume(Func<Check, bool> isStillSo, TimeSpan now)
    {
        var still = _suspended.IntersectBy(CheckSet.All.Each().Where(isStillSo).Select(CheckSet.KeyOf), static check => check.Check);
        Restore([.. still.Select(static check => check with { Held = check.Held with { ChangingSeconds = null } })], now);
        _suspended = [];
    }

    /// <summary>Turns all checks off at once.</summary>
    public void Clear()
    {
        _suspended = [];
        if (IsInDoubt)
        {
            Restore([], default);
        }
    }

    /// <summary>The state to store for a restart.</summary>
    public CheckMemory[] Save(TimeSpan now) => IsSuspended ? _suspended : [.. CheckSet.All.Each().SelectMany(check => Save(check, now))];

    private CheckMemory[] Save(Check check, TimeSpan now) => this[check].Save(now) is { } held ? [new(CheckSet.KeyOf(check), held)] : [];

    private void Restore(IReadOnlyList<CheckMemory> memory, TimeSpan now)
    {
        _states = null;
        for (var check = Check.Stuck; check <= Check.Range; check++)
        {
            var name = CheckSet.KeyOf(check);
            if (_settings.Checks.Has(check) && memory.FirstOrDefault(known => known.Check == name)?.Held is { } held)
            {
                Open(check, held, now);
            }

            Note(check);
        }
    }

    private HeldState Open(Check check, HeldMemory? held, TimeSpan now) =>
        (_states ??= new HeldState?[CheckSet.Count])[(int)check] = HeldState.Of(_settings.RaiseAfter, s_soonestClear, held, now);

    private void Note(Check check)
    {
        On = On.With(check, this[check].IsOn);
        _changing = _changing.With(check, this[check].ChangingSince is not null);
    }

    private TimeSpan? Earliest(Func<HeldState, TimeSpan?> timeOf)
    {
        TimeSpan? earliest = null;
        foreach (var state in _states ?? [])
        {
            earliest = state is not null && timeOf(state) is var time && (earliest is null || time < earliest) ? time : earliest;
        }

        return earliest;
    }
}
