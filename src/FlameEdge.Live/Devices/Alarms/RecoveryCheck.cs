using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Points;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Collects the evidence that a device has recovered from an alarm whose detectors are off.</summary>
internal static class RecoveryCheck
{
    /// <param name="mode">The mode in which the alarm began.</param>
    public static Recovery Of(LiveAlarm cause, DetectorEnsemble detectors, AlarmMode mode) =>
        !IsChecked(cause.Because is [var first, ..] ? first : null, detectors) ? Recovery.Unchecked
        : mode.IsOverdue ? Recovery.Overdue
        : mode.IsOver ? Recovery.Normal
        : IsRemoved(cause, detectors) ? Recovery.Removed
        : Recovery.None;

    /// <summary>True if the alarm's first reason is not watched any more, unless its value is back.</summary>
    public static bool IsRemoved(LiveAlarm cause, DetectorEnsemble detectors) =>
        cause.Because is [var first, ..] && !IsWatched(first, detectors) && !IsBack(first, detectors);

    // A window also counts at an operating point that the checks do not see. The alarm then rests, because that is another mode.
    private static bool IsChecked(LiveReason? reason, DetectorEnsemble detectors) =>
        detectors is { Latest.IsPresent: true, Checks.Alarms: { IsSuspended: false, IsInDoubt: false } }
        && (
            reason is null or { Check: RiseRule.Name }
            || !detectors.Windows.IsChecked
            || !IsWatched(reason, detectors)
            || (
                detectors.Explainer.ValueOf(reason.Value) is not null
                && HasAny(reason, detectors, static (rule, one) => rule.HasJudged(one))
            )
        );

    private static bool IsWatched(LiveReason reason, DetectorEnsemble detectors) =>
        detectors.Baseline.Names.Contains(reason.Value)
        && (reason.Check == RiseRule.Name || HasAny(reason, detectors, static (rule, one) => rule.IsReady(one)));

    private static bool IsBack(LiveReason reason, DetectorEnsemble detectors) =>
        detectors.Score is not null
        && detectors.Explainer.ValueOf(reason.Value) is { } now
        && reason.Is is { } then
        && 2 * Math.Abs(now - reason.Usual.Average()) < Math.Abs(now - then);

    // Two checks share the name 'relation'. A reason that names no check, such as a held level, belongs to 'range'.
    private static bool HasAny(LiveReason reason, DetectorEnsemble detectors, Func<AlarmRule, Check, bool> isSo)
    {
        var name = CheckSet.Names.Contains(reason.Check) ? reason.Check : CheckSet.NameOf(Check.Range);
        for (var check = Check.Stuck; check <= Check.Range; check++)
        {
            if (CheckSet.NameOf(check) == name && isSo(detectors.Checks.Rule, check))
            {
                return true;
            }
        }

        return false;
    }
}
