using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Asks about large changes of a device while no alarm can report them, and follows the last one. Not thread-safe.</summary>
/// <param name="stored">The last change of an earlier run; null for none.</param>
internal sealed class ChangeWatch(MonitorRules terms, AskedChange? stored)
{
    private const int MaxQuestionsPerDay = 3;
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    // Further values that follow within this time, as a temperature follows the load, belong to the same change.
    private static readonly TimeSpan s_sameChange = TimeSpan.FromMinutes(5);
    private readonly HashSet<int> _moved = [];
    private ValueLevel[]? _levels;
    private int _value = stored is null ? -1 : terms.Form.Values.IndexOf(stored.Value);
    private int _windowsBack;
    private int _modeCount;
    private DateTimeOffset? _newModeAt;

    /// <summary>The last change that people were asked about; null for none.</summary>
    public AskedChange? Last { get; private set; } = stored;

    /// <summary>The index of the changed value while the change lasts; otherwise null.</summary>
    public int? Changed => Last is { IsOver: false } && _value >= 0 ? _value : null;

    /// <summary>True if the last window belongs to a change that people have called a fault.</summary>
    public bool ShowsFault => Changed is not null && Last is { IsFault: true } && _windowsBack == 0;

    /// <summary>Takes a window. Returns the question if this window confirms a change.</summary>
    /// <param name="isLearning">False once alarms report unusual behaviour.</param>
    /// <param name="now">A monotonic clock.</param>
    /// <param name="modeCount">The number of modes that the device's states have shown. A new one explains the changes that follow.</param>
    public LiveQuestion? Take(float[] window, bool isLearning, TimeSpan now, DateTimeOffset utc, int modeCount = 0)
    {
        _newModeAt = modeCount > _modeCount && _modeCount > 0 ? utc : _newModeAt;
        _modeCount = modeCount;
        Follow(window, utc);
        if (!isLearning || terms.QuestionsPerDay == 0 || terms.IsReplayed)
        {
            _levels = null;
            return null;
        }

        _levels ??= [.. terms.Values.Select(_ => new ValueLevel(terms.RaiseAfter))];
        List<(int Value, ValueChange Change)>? found = null;
        for (var value = 0; value < Math.Min(_levels.Length, window.Length); value++)
        {
            if (_levels[value].Take(window[value], now, utc) is { } change)
            {
                (found ??= []).Add((value, change));
            }
        }

        return found is null ? null : Ask(found, utc);
    }

    /// <summary>Applies an answer. An answer about the beginning of the change also holds for the rest of the change.</summary>
    public void Judge(GivenAnswer answer)
    {
        if (Last is { } last && answer.From <= last.From && answer.To >= last.From)
        {
            Last = last with { IsFault = answer.IsUsual == false };
        }
    }

    private void Follow(float[] window, DateTimeOffset utc)
    {
        if (Changed is not { } value || Last is not { } last || value >= window.Length || float.IsNaN(window[value]))
        {
            return;
        }

        _windowsBack = Math.Abs(window[value] - last.After) < Math.Abs(window[value] - last.Before) ? 0 : _windowsBack + 1;
        Last =
            _windowsBack >= ValueLevel.FewestWindows || (utc - last.From).Duration() >= s_day ? last with { IsOver = true }
            : _windowsBack == 0 ? last with { To = utc }
            : last;
    }

    private LiveQuestion? Ask(List<(int Value, ValueChange Change)> found, DateTimeOffset utc)
    {
        var (value, change) = found.MaxBy(static one => one.Change.Size);
        var isSame =
            Last is { } last
            && !_moved.Contains(value)
            && (change.From - last.From).Duration() <= s_sameChange
            && (!last.IsOver || change.From <= last.To);
        DateTimeOffset[] asked = [.. (Last?.AskedAt ?? []).Where(at => (utc - at).Duration() < s_day)];
        if (!isSame)
        {
            _moved.Clear();
        }

        _moved.UnionWith(found.Select(static one => one.Value));
        if (isSame || change.From - _newModeAt <= s_sameChange || asked.Length >= Math.Min(MaxQuestionsPerDay, terms.QuestionsPerDay))
        {
            return null;
        }

        _value = value;
        _windowsBack = 0;
        Last = new(terms.Values[value], change.Before, change.After, change.From, utc, [.. asked, utc]);
        return ChangeQuestion.Of(Last.Id, terms.Values[value], change, terms);
    }
}
