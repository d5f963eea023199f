using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>
/// Asks people about the windows that a model is least sure of. It asks soon after the window, a few times a day, and never about similar
/// windows. Not thread-safe.
/// </summary>
/// <param name="terms">Provides the daily limit of questions.</param>
internal sealed class Questioner(MonitorRules terms, WatchedDevices devices)
{
    private const int MaxWindows = 30;
    private const int IgnoredAfter = 10;

    // A burst of uncertain windows makes one question, about the least certain of them.
    private static readonly TimeSpan s_burst = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_apart = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_week = TimeSpan.FromDays(7);
    private readonly UncertainHours _hours = new(terms.QuestionsPerDay);
    private QuestionMemory? _memory;
    private (string Level, OpenQuestion Question, DateTimeOffset Since, double Sure)? _chosen;
    private bool _isChanged;

    /// <summary>Restores the state of an earlier run. No question is asked before this call.</summary>
    public void Begin(QuestionMemory known) => _memory = known;

    /// <summary>Records an answer, which restores the configured rate of questions.</summary>
    public void NoteAnswer()
    {
        if (_memory is { Unanswered: > 0 })
        {
            _memory = _memory with { Unanswered = 0 };
            _isChanged = true;
        }
    }

    /// <summary>Considers a device's newest window for a question.</summary>
    /// <param name="named">The model's prediction.</param>
    /// <param name="classes">The classes that an answer may name.</param>
    public void Offer(WatchedDevice device, float[] window, NamedClass? named, IReadOnlyList<string> classes, DateTimeOffset utc)
    {
        if (terms.QuestionsPerDay == 0 || classes.Count < 2 || named is not { } guess || device.IsPaused)
        {
            return;
        }

        // A live site also has spare outputs. So a class that it has not learned can rank first with a probability below chance.
        var (name, sure) = guess.Hint is { } hint ? (hint.Class, hint.Confidence) : (guess.Class, guess.Confidence);
        if (sure < 1.0 / classes.Count)
        {
            return;
        }

        var level = Math.Min(_hours.Level, _chosen?.Sure ?? 1);
        _hours.Note(guess.Confidence, utc);
        if (guess.Confidence <= level && IsTime(utc) && device.Targets.CanBeAsked(utc) && IsNew(device, window))
        {
            var text = new LiveQuestion(string.Empty, utc, name, Math.Round(sure, 2), classes, device.Detectors.Explainer.Reasons());
            _chosen = (device.Level, new(text, window), _chosen?.Since ?? utc, guess.Confidence);
        }
    }

    /// <summary>Asks a question if one is due, and returns its window for the history.</summary>
    public (string Level, HistoryRow Row)? Ask(DateTimeOffset utc)
    {
        if (_chosen is not { } found || _memory is null || (utc - found.Since).Duration() < s_burst)
        {
            return null;
        }

        _chosen = null;
        if (devices.At(found.Level) is not { IsPaused: false } device || !device.Targets.CanBeAsked(utc))
        {
            return null;
        }

        _memory = new()
        {
            Number = _memory.Number + 1,
            Unanswered = _memory.Unanswered + 1,
            AskedAt = [.. _memory.AskedAt.TakeLast(MaxWindows - 1), utc],
            Windows = [.. _memory.Windows.TakeLast(MaxWindows - 1), found.Question.Window],
        };
        _isChanged = true;
        device.Targets.Question = found.Question with { Text = found.Question.Text with { Id = $"w{_memory.Number}" } };
        devices.Note(device);
        return (found.Level, new(found.Question.Text.Time, found.Question.Window, false));
    }

    /// <summary>The state to store before a question is published; null if unchanged.</summary>
    public QuestionMemory? TakeMemory()
    {
        var changed = _isChanged ? _memory : null;
        _isChanged = false;
        return changed;
    }

    // Uses absolute differences, so that a clock that was set back does not block questions for long.
    private bool IsTime(DateTimeOffset utc) =>
        _memory is { } known
        && (known.AskedAt.Length == 0 || (utc - known.AskedAt[^1]).Duration() >= (known.Unanswered >= IgnoredAfter ? s_week : s_apart))
        && known.AskedAt.Count(at => (utc - at).Duration() < s_day) < terms.QuestionsPerDay;

    // Two windows are alike if no value differs by more than its usual range. Nothing is asked until the ranges are known.
    private bool IsNew(WatchedDevice device, float[] window) =>
        device.Status.Ranges is { Count: > 0 } usual
        && !_memory!.Windows.Any(asked =>
            asked.Length == window.Length
            && usual.All(range => !(Math.Abs(asked[range.Value] - window[range.Value]) > range.High - range.Low))
        ); // IsTime has checked that the memory is not null.
}
