namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for a dataset that the agent cannot see as a whole. A changed reason does not start a new alarm.</summary>
/// <remarks>Each run detects the cause again. If it does so soon, the stored alarm goes on with its time and acknowledgement.</remarks>
internal sealed class ImpairmentCause(string dataset) : ICauseSource
{
    // Even with six bytes for each character, the text fits a retained message.
    private const int LongestText = 400;

    private static readonly TimeSpan s_foundAgainWithin = TimeSpan.FromMinutes(5);

    private bool _wasFound;
    private bool _isPaused;

    /// <summary>The present reason; null for none.</summary>
    public string? Why { get; private set; }

    /// <summary>Sets the present reason; null for none.</summary>
    /// <param name="isPaused">True if all devices are paused.</param>
    public void Set(string? why, bool isPaused)
    {
        _wasFound = Why is not null;
        _isPaused = isPaused;
        Why = isPaused ? null : why?[..Math.Min(why.Length, LongestText)];
    }

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) =>
        Why is not null ? Verdict.Present
        : _wasFound || time.Now > s_foundAgainWithin ? Verdict.Absent
        : Verdict.CannotTell;

    /// <inheritdoc/>
    /// <remarks>Its kind is <c>silent</c>, which means the same to people: values are missing.</remarks>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time) =>
        cause ?? LiveAlarm.Of(CauseKind.Silence, dataset, new(Why ?? string.Empty), AlarmWords.Major, time.Utc);

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) => _isPaused ? LiveAlarmEnd.Paused : null;
}
