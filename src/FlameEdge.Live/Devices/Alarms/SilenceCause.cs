namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause for missing values.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class SilenceCause(ShownName shown, SilenceWatch silence) : ICauseSource
{
    private Blindness? _named = silence.Cause;
    private TimeSpan? _lasted;
    private string? _successor;

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) =>
        silence switch
        {
            { IsOn: true } => Verdict.Present,
            { HasGap: true } => Verdict.CannotTell,
            _ => Verdict.Absent,
        };

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        _lasted = silence.Cause is null ? _lasted : silence.Words(time.Now).Lasted;
        if (cause is not null && (silence.Cause is null || (silence.Cause, silence.Successor) == (_named, _successor)))
        {
            return cause;
        }

        var isWorse =
            _named is { Kind: BlindnessKind.Fields, Fields: var before } && (silence.IsSilent || (silence.BlindFields & ~before) != 0);
        var text = silence.Words(time.Now);
        _named = silence.Cause;
        _successor = silence.Successor;
        return cause is null
            ? LiveAlarm.Of(CauseKind.Silence, shown.Text, text, AlarmWords.Major, time.Utc)
            : cause.With(shown.Text, text) with
            {
                Renewed = isWorse ? time.Utc : cause.Renewed,
            };
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) =>
        _named is null && silence.HasLostField ? LiveAlarmEnd.Removed("the missing field is not watched any more") : null;

    /// <inheritdoc/>
    /// <remarks>The alarm begins and ends later than the silence.</remarks>
    public TimeSpan Lasted(LiveAlarm cause, AlarmTime time) => _lasted ?? time.Utc - cause.Time;
}
