using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing.Scoring;

/// <summary>Which windows count for a fault, and which alarms are false.</summary>
/// <param name="Window">The length of a window. Windows still show a fault for this long after its end.</param>
/// <param name="Lag">The longest time from a fault's last row to the end of a window that contains it.</param>
internal sealed record ScoreRules(TimeSpan Window, TimeSpan Lag)
{
    /// <summary>When alarms begin to count; null for a day after the device's first row.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The time after a fault in which an alarm does not count as false, such as the time of a repair.</summary>
    public TimeSpan Slack { get; init; }

    /// <summary>Further faults that need not be found. An alarm in them is not false.</summary>
    public IReadOnlyList<KnownFault> Excused { get; init; } = [];

    /// <summary>The time after a fault's last row in which an alarm is not false. An alarm needs a moment after its window.</summary>
    public TimeSpan NotFalseFor => Lag + Window + Slack + TimeSpan.FromMinutes(1);

    /// <summary>The rules for the windows of a plan.</summary>
    /// <param name="pace">The usual time from one row of a device to the next.</param>
    public static ScoreRules Of(ReplayPlan plan, TimeSpan pace)
    {
        if (plan.HasWindows)
        {
            return new(pace, TimeSpan.Zero);
        }

        if (WindowBuffer.IsByTime(plan.Dataset) && plan.Dataset.Window is { Seconds: { } seconds, Step: var apart })
        {
            return new(TimeSpan.FromSeconds(seconds), TimeSpan.FromSeconds(apart ?? seconds));
        }

        var (samples, step) = WindowBuffer.LengthsOf(plan.Dataset);
        return new(pace * samples, pace * (step - 1));
    }
}
