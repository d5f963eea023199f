using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Notifying;

/// <summary>A cause of an alarm that a program has about itself.</summary>
/// <param name="name">The agent or controller.</param>
/// <param name="kind">What the cause concerns, such as <c>broker</c>.</param>
/// <param name="recovery">The words for its end.</param>
internal sealed class OwnCause(string name, string kind, string recovery, string severity = AlarmWords.Major) : ICauseSource
{
    private Verdict _verdict = Verdict.CannotTell;
    private CauseText _text = new(string.Empty);

    public string Kind => kind;

    public string Recovery => recovery;

    /// <summary>Sets the result of a check: the text of the fault, or null for none.</summary>
    public void Set(CauseText? text)
    {
        _verdict = text is null ? Verdict.Absent : Verdict.Present;
        _text = text ?? _text;
    }

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) => _verdict;

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time) =>
        cause?.Parts == _text ? cause : (cause ?? new(string.Empty, severity, UtcSeconds.Cut(time.Utc), kind, [])).With(name, _text);

    /// <inheritdoc/>
    public TimeSpan Lasted(LiveAlarm cause, AlarmTime time) => time.Utc - cause.Time + (cause.Parts?.Lasted ?? default);
}
