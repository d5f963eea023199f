using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Devices.Anomalies;

/// <summary>Names the values and ranges behind the detectors' assessments, for alarms and questions. It changes nothing.</summary>
internal sealed class AnomalyExplainer(MonitorRules terms, DetectorEnsemble detectors)
{
    /// <summary>The names of the checks that can raise an alarm.</summary>
    public IReadOnlyList<string> ReadyChecks => [.. CheckSet.All.Each().Where(Checks.Rule.IsReady).Select(CheckSet.NameOf).Distinct()];

    /// <summary>A drift that has ended at a new level during the present alarm; null for none.</summary>
    public LiveReason? SettledDrift => Checks.Daily?.Settled is { } drift ? new AlarmReasons(terms, Names, [], null).ReasonOf(drift) : null;

    private CheckDetector Checks => detectors.Checks;

    private string[] Names => detectors.Baseline.Names;

    private float[] Window => detectors.Latest.Values;

    private IReadOnlyList<UsualRange> CheckedRanges => detectors.Baseline.Comparer.RangesOf(detectors.Hold.Hide(Window));

    /// <summary>A value of the last window; null if it is missing.</summary>
    public double? ValueOf(string name) =>
        Array.IndexOf(Names, name) is >= 0 and var at && detectors.Windows.Narrow is var last && at < last.Length && !float.IsNaN(last[at])
            ? last[at]
            : null;

    /// <summary>The values that the active checks find unusual. If there are none, the values furthest from their usual range.</summary>
    /// <param name="isBegunFirst">False to leave the checks that have just gone on in their usual order.</param>
    public IReadOnlyList<LiveReason> Reasons(bool isBegunFirst = true) =>
        new AlarmReasons(terms, Names, CheckedRanges, Checks.Daily)
        {
            Back = detectors.Windows.Back,
            Risen = detectors.Rise.Alarm.IsOn ? [.. detectors.Rise.Risen] : [],
            Sound = detectors.Latest.LastNormal,
            Joined = Checks.Joined,
            Held = detectors.Hold.Furthest(Window)?.Range,
            IsBesideHeld = AlarmPolicy.HasFurtherFault(detectors.Assess()),
        }.Of(Checks.Alarms.On, isBegunFirst ? Checks.Begun : default);

    /// <inheritdoc cref="AlarmReasons.Beyond"/>
    public IEnumerable<Finding> Findings() => new AlarmReasons(terms, Names, CheckedRanges, Checks.Daily).Beyond(Checks.Alarms.On);

    /// <summary>The usual range of each value, and the limits at which <c>range</c> would raise an alarm now.</summary>
    public IReadOnlyList<LiveReason> Limits() =>
        new AlarmReasons(terms, Names, detectors.Baseline.Comparer.RangesOf(Window), null) { Back = detectors.Windows.Back }.Limits();
}
