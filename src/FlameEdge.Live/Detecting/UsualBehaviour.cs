using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Modes;

namespace FlameEdge.Live.Detecting;

/// <summary>What is usual for one device: up to four operating modes, and a limit for alarms from the highest score of each day.</summary>
/// <remarks>Not thread-safe. Missing values (NaN) are ignored.</remarks>
internal sealed class UsualBehaviour
{
    /// <summary>A range that is learned from fewer windows is far too narrow.</summary>
    public const int FewestForRange = 30;

    /// <summary>A score above this many times the limit is gross. Windows with lower scores hardly widen a range.</summary>
    public const double GrossLimits = 3;

    private const int MaxModes = 4;

    // Limits the windows of a fit, so that learning is quick for a history of any length.
    private const int EnoughForFit = 2000;

    private readonly DetectorSettings _settings;
    private OperatingMode[] _modes = [];
    private long _judged;

    /// <summary>Starts without knowledge, or where an earlier run stopped.</summary>
    /// <param name="settings">How often a false alarm may come.</param>
    /// <param name="valueCount">Values of a window.</param>
    /// <param name="memory">What an earlier run saved; ignored if its windows had another number of values.</param>
    public UsualBehaviour(DetectorSettings settings, int valueCount, UsualMemory? memory = null)
    {
        _settings = settings;
        ValueCount = valueCount;
        if (memory?.Modes.All(mode => mode.Lows.Length == valueCount && mode.Highs.Length == valueCount) != true)
        {
            memory = new();
        }

        Days = new(settings, memory);
        Restore(memory.Modes);
    }

    /// <summary>The score above which a window is unusual; null on the first day, which has no such alarm.</summary>
    public double? Limit => Days.Value;

    /// <summary>Learns the limit from the scores of each day.</summary>
    public DailyLimit Days { get; private set; }

    /// <summary>The number of values of a window.</summary>
    public int ValueCount { get; private set; }

    /// <summary>The modes.</summary>
    public ReadOnlySpan<OperatingMode> Modes => _modes;

    /// <summary>True if the device has more than one mode.</summary>
    public bool HasModes => _modes.Length > 1;

    /// <summary>The number of windows that the modes were made from.</summary>
    public int Windows => _modes.Sum(static mode => mode.Windows);

    /// <summary>True if the modes come from enough windows that scores against them may count for the limit.</summary>
    public bool HasRange => Learned >= FewestForRange;

    /// <summary>Adapts the modes to windows with other values.</summary>
    /// <param name="kept">The number of leading values that are the same as before.</param>
    /// <param name="valueCount">The new number of values.</param>
    /// <param name="age">The time for which the device has been watched, to learn the limit again; null to keep the limit.</param>
    public void Change(int kept, int valueCount, TimeSpan? age)
    {
        ValueCount = valueCount;
        _modes = Array.ConvertAll(_modes, mode => mode.With(kept, valueCount));
        if (age is { } begun)
        {
            Days = new(_settings, new() { Begun = begun.TotalSeconds });
        }
    }

    private OperatingMode? MostCommon => _modes.MaxBy(mode => mode.Windows);

    private int Learned
    {
        get
        {
            var windows = 0;
            foreach (var mode in _modes)
            {
                windows += mode.IsKept ? 0 : mode.Windows;
            }

            return windows;
        }
    }

    /// <summary>True if a window lies beyond the alarm limit. It changes nothing.</summary>
    public bool IsBeyond(ReadOnlySpan<float> window) => OfLimit(window) > 1;

    /// <summary>A window's score as a fraction of the limit; null if that is not known. It changes nothing.</summary>
    public double? OfLimit(ReadOnlySpan<float> window) => Nearest(window)?.Score / Limit;

    /// <summary>Judges a window; null while nothing is known of the device, and for a window without values.</summary>
    public Judgement? Judge(ReadOnlySpan<float> window)
    {
        if (Nearest(window) is not { } nearest)
        {
            return null;
        }

        _modes[nearest.Mode].LastSeen = ++_judged;
        return new(nearest.Score, nearest.Score / Limit, nearest.Mode);
    }

    /// <summary>
    /// Learns the modes from the history, and after the first day also the first limit. A history that has shrunk, as after a break or
    /// a long alarm, changes nothing.
    /// </summary>
    /// <param name="rows">Windows without an alarm, the oldest first.</param>
    /// <param name="age">How long the device has been watched.</param>
    public void Learn(IReadOnlyList<HistoryRow> rows, TimeSpan age)
    {
        var isEnough =
            Days.IsSettled && Learned > 0 ? HistorySpan.HoldsADay(rows, _settings.Day) : rows.Count >= Math.Min(FewestForRange, Learned);
        if (isEnough)
        {
            var step = (rows.Count / EnoughForFit) + 1;
            var windows = new List<float[]>((rows.Count + step - 1) / step);
            for (var at = 0; at < rows.Count; at += step)
            {
                windows.Add(rows[at].Values);
            }

            Fit(WithoutFaults(windows));
        }

        if (Days.IsToSettle(age))
        {
            Days.Settle(isEnough && HistorySpan.IsEnoughForLimit(rows, _settings.Day) ? HighestOfDay(rows) : null, age);
        }
    }

    /// <summary>Fits the modes to the history. Modes that a person called usual stay.</summary>
    /// <param name="history">Windows of the last days, in any order; without any, nothing changes.</param>
    public void Fit(IReadOnlyList<float[]> history)
    {
        if (history.Count > 0)
        {
            var kept = Array.FindAll(_modes, mode => mode.IsKept);
            var found = ModeFinder.Find(history, ValueCount, MaxModes - kept.Length);
            var learned = found.Select(mode => OperatingMode.Of(mode.Columns, mode.Rows.Length, _settings.UsualPart, isKept: false));
            _modes = [.. kept, .. learned];
        }
    }

    /// <summary>
    /// Makes a permanent mode of windows that a person marked as usual. With four modes, the one seen least recently is dropped.
    /// </summary>
    /// <param name="isKept">
    /// False for <c>acceptAfter</c>. The mode then lasts only until the next fit, which finds it in the history.
    /// </param>
    /// <param name="falseAlarm">The id for <see cref="Unlearn"/>; null for none.</param>
    public void Accept(IReadOnlyList<float[]> windows, bool isKept = true, string? falseAlarm = null)
    {
        if (windows.Count == 0)
        {
            return;
        }

        // Leave one place for a mode from the history.
        var kept = _modes.Where(mode => mode.IsKept).OrderByDescending(mode => mode.LastSeen).Take(MaxModes - 2).ToArray();
        var found = _modes.Where(mode => !mode.IsKept).OrderByDescending(mode => mode.LastSeen).Take(MaxModes - 1 - kept.Length);
        var accepted = OperatingMode.Of(ModeFinder.Columns(windows, ValueCount), windows.Count, _settings.UsualPart, isKept);
        if (MostCommon is { } common)
        {
            accepted = accepted.AtLeastAsWideAs(common);
        }

        accepted.LastSeen = ++_judged;
        _modes = [accepted with { FalseAlarm = falseAlarm }, .. kept, .. found];
    }

    /// <summary>Removes the mode that the answer to a false alarm has made, if there is one.</summary>
    public void Unlearn(string falseAlarm) => _modes = Array.FindAll(_modes, mode => mode.FalseAlarm != falseAlarm);

    /// <summary>Handles windows that a person marked as unusual: removes a mode that an earlier answer made of such windows.</summary>
    public void Reject(IReadOnlyList<float[]> windows) =>
        _modes = Array.FindAll(_modes, mode => !mode.IsKept || windows.Count(window => mode.Score(window) <= 1) * 2 <= windows.Count);

    /// <summary>Replaces the modes by stored ones, unless those have another number of values.</summary>
    public void Restore(OperatingMode[] modes)
    {
        if (Array.TrueForAll(modes, mode => mode.Lows.Length == ValueCount))
        {
            _modes = Array.ConvertAll(modes, mode => mode with { LastSeen = ++_judged });
        }
    }

    /// <summary>The usual range and the current alarm limits of each value.</summary>
    /// <param name="window">Selects the mode that most of its values fit; empty for the most common mode.</param>
    /// <returns>One range for each value that the mode has; none while nothing is known.</returns>
    public IReadOnlyList<UsualRange> Ranges(ReadOnlySpan<float> window)
    {
        var mode = Nearest(window) is { } nearest ? Likest(window, _modes[nearest.Mode]) : MostCommon;
        var ranges = new List<UsualRange>();
        for (var value = 0; mode is not null && value < ValueCount; value++)
        {
            if (!float.IsNaN(mode.Lows[value]))
            {
                ranges.Add(new(value, value < window.Length ? window[value] : double.NaN, mode.Lows[value], mode.Highs[value], Limit));
            }
        }

        return ranges;
    }

    /// <summary>True unless a window is of another mode than the window of a fault. Values that the latter lacks do not count.</summary>
    public bool IsLike(float[] fault, float[] window)
    {
        if (!HasModes || Nearest(window) is not { } nearest || _modes.MinBy(mode => mode.Remoteness(fault)) is not { } began)
        {
            return true;
        }

        // A window between two modes counts for neither.
        var likest = _modes.MinBy(mode => mode.Remoteness(window)) ?? began;
        return !began.IsApartFrom(_modes[nearest.Mode], fault) && !began.IsApartFrom(likest, fault);
    }

    /// <summary>The learned state, for storing on disk.</summary>
    public UsualMemory Save() => Days.Save() with { Modes = [.. _modes.OrderBy(static mode => mode.LastSeen)] };

    // On the first day, windows were judged by ranges that did not include the later hours yet. Those scores are too high.
    private double HighestOfDay(IReadOnlyList<HistoryRow> rows)
    {
        var ofDay = rows.Count(row => rows[^1].Time - row.Time <= _settings.Day);
        var held = new HeldLevel(_settings.RaiseAfter);
        var highest = rows.TakeLast(Math.Max(ofDay, FewestForRange))
            .Max(row => held.Update(Nearest(row.Values)?.Score ?? 0, row.Time - rows[0].Time));

        // The history has one window per minute, so a brief peak seems to last. The scores of all windows correct this, if they were
        // counted for most of the day.
        return ofDay >= 4 * FewestForRange && Days.Highest is { } counted ? Math.Min(highest, counted) : highest;
    }

    // The first windows of a fault come before its alarm, and would widen a range for a week. Outliers stay only if they recur.
    private List<float[]> WithoutFaults(List<float[]> windows)
    {
        var isGross = windows.ConvertAll(IsGross);
        var first = isGross.IndexOf(true);
        var count = isGross.LastIndexOf(true) + 1 - first;
        if (first >= 0 && isGross.IndexOf(false, first, count) < 0)
        {
            windows.RemoveRange(first, count);
        }

        return windows;
    }

    private OperatingMode Likest(ReadOnlySpan<float> window, OperatingMode nearest)
    {
        foreach (var mode in _modes)
        {
            if (mode.Score(window) is not null && mode.Misfit(window) < nearest.Misfit(window))
            {
                nearest = mode;
            }
        }

        return nearest;
    }

    private bool IsGross(float[] window) => Days.IsSettled && Nearest(window)?.Score > GrossLimits * Limit;

    private (int Mode, double Score)? Nearest(ReadOnlySpan<float> window)
    {
        (int Mode, double Score)? nearest = null;
        for (var mode = 0; mode < _modes.Length; mode++)
        {
            if (_modes[mode].Score(window) is { } score && !(score >= nearest?.Score))
            {
                nearest = (mode, score);
            }
        }

        return nearest;
    }
}
