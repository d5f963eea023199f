using FlameEdge.Telemetry;

namespace FlameEdge.Live.Playing.Scoring;

/// <summary>Which windows count for a fault, and which alarms are false.</summary>
/// <param name="Window">The length of a window. So long after a fault, windows still show it.</param>
/// <param name="Lag">A fault's last row is in a window that ends at most so much later.</param>
internal sealed record ScoreRules(TimeSpan Window, TimeSpan Lag)
{
    /// <summary>When alarms begin to count; null for a day after the device's first row.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>For so long after a fault an alarm is not false, such as the time of a repair.</summary>
    public TimeSpan Slack { get; init; }

    /// <summary>Further faults that need not be found. An alarm in them is not false.</summary>
    public IReadOnlyList<KnownFault> Excused { get; init; } = [];

    /// <summary>The rules for the windows of a plan.</summary>
    /// <param name="plan">What is played.</param>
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
