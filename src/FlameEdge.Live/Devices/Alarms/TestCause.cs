using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The cause that the command <c>test</c> raises for a moment.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class TestCause(ShownName shown, DetectorEnsemble detectors) : ICauseSource
{
    /// <summary>The end of the test on the monitor's clock.</summary>
    public TimeSpan? Until { get; set; }

    /// <inheritdoc/>
    public Verdict Look(LiveAlarm? cause, AlarmTime time) => Until > time.Now ? Verdict.Present : Verdict.Absent;

    /// <inheritdoc/>
    public LiveAlarm Describe(LiveAlarm? cause, AlarmTime time) =>
        cause
        ?? LiveAlarm.Of(CauseKind.Test, shown.Text, new("test alarm"), AlarmWords.Warning, time.Utc) with
        {
            Because = detectors.Explainer.Limits(),
            Checks = detectors.Explainer.ReadyChecks,
        };
}
