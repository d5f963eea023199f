using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>Adds the damaged race to the text of another source's cause. Only that source begins and ends the cause.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class RaceCause(ICauseSource source, BearingWatch bearing, ShownName shown) : ICauseSource
{
    private LiveBearing _given = bearing.Given;

    /// <summary>The source itself for a device without a signal.</summary>
    public static ICauseSource Around(ICauseSource source, BearingWatch? bearing, ShownName shown) =>
        bearing is null ? source : new RaceCause(source, bearing, shown);

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) => source.Look(cause, time);

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time)
    {
        var next = source.Describe(cause, time);
        var found = bearing.Lines is { } lines ? RaceLines.NameOf(lines.Race) : null;

        // A cause keeps its race and its words, unless the lines show the other race, or people have corrected the bearing.
        var isKept = cause is { Race: not null } && _given == bearing.Given && (found is null || found == cause.Race);
        var (race, words) = isKept && cause is not null ? (cause.Race, cause.TextOf(shown.Text).Race) : (found, bearing.Words);
        _given = bearing.Given;
        var text = next.TextOf(shown.Text);
        if (next.Race == race && text.Race == words)
        {
            return next;
        }

        // The first name is news, so it also reaches the journal and the webhooks.
        return next.With(shown.Text, text with { Race = words }) with
        {
            Race = race,
            Renewed = cause is { Race: null } && race is not null && next.Time == cause.Time ? time.Utc : next.Renewed,
        };
    }

    /// <inheritdoc/>
    public LiveAlarmEnd? End(LiveAlarm cause, AlarmTime time) => source.End(cause, time);

    /// <inheritdoc/>
    public TimeSpan Lasted(LiveAlarm cause, AlarmTime time) => source.Lasted(cause, time);
}
