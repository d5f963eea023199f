namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Describes the causes of a device's alarm for its state.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class ShownCauses(
    MonitorRules terms,
    ShownName shown,
    DeviceAlarm alarm,
    SilenceWatch silence,
    ClassWatch classes,
    LimitWatch limits
)
{
    /// <summary>The causes, the most important first; null without an alarm.</summary>
    public IReadOnlyList<LiveCause>? At(TimeSpan now, DateTimeOffset utc) =>
        alarm.Present?.Causes.Select(cause => Describe(alarm.Causes.First(own => own.Kind == cause.Kind), now, utc)).ToList();

    private LiveCause Describe(LiveAlarm cause, TimeSpan now, DateTimeOffset utc)
    {
        var parts = LiveCause.Of(cause, shown.Text) with { State = alarm.StateOf(cause) };
        var becomesUsual = parts.NeedsAnswer is null && cause.TextOf(shown.Text).Notice.Length > 0;
        return cause switch
        {
            _ when cause.Is(CauseKind.Limit) => parts with { Fields = limits.Faults.Fields },
            _ when cause.Is(CauseKind.Class) => parts with { Classes = classes.OfCause },
            _ when cause.Is(CauseKind.Silence) => parts with { Since = silence.Cause is null ? null : utc - silence.Words(now).Lasted },
            _ => parts with { UsualAfterSeconds = becomesUsual ? terms.AcceptAfter.TotalSeconds : null },
        };
    }
}
