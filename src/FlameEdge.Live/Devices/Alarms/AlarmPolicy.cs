using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Turns the detectors' assessments and people's feedback into decisions about the alarm for unusual behaviour.</summary>
/// <remarks>It has no state. <see cref="LearningRule"/> decides the same as <see cref="MayLearn"/> for single windows.</remarks>
internal static class AlarmPolicy
{
    // These checks judge hours or days, so they stay on long after a machine has stopped.
    private const ReasonCodes Lagging = ReasonCodes.Relation | ReasonCodes.Week | ReasonCodes.Drift;

    /// <summary>Decides what becomes of the alarm. The first line that matches wins.</summary>
    /// <param name="open">The alarm that has begun; null for none.</param>
    public static AlarmAction Decide(in Assessments found, AlarmFeedback feedback, OpenAlarm? open) =>
        open switch
        {
            _ when feedback == AlarmFeedback.FalseAlarm => AlarmAction.Clear,
            { Mode: ModeMatch.Standstill } when found.IsOn => AlarmAction.Rest,
            { Mode: ModeMatch.Other } when found.IsOn && IsLagging(found) => AlarmAction.Rest,
            _ when found.IsOn => AlarmAction.Raise,
            null => AlarmAction.Clear,
            { Mode: ModeMatch.Same, IsResting: false } when found.Has(ReasonCodes.Gross) => AlarmAction.Raise,

            // The checks may have learned the new level before a person acknowledged the alarm.
            { Mode: ModeMatch.Same, HasStayed: true } when feedback == AlarmFeedback.Acknowledged => AlarmAction.Raise,
            { Recovery: Recovery.Unchecked } => AlarmAction.Keep,
            { Recovery: var recovery } => IsProblemOver(found, recovery) ? AlarmAction.Clear : AlarmAction.Rest,
        };

    /// <summary>Is the problem over? True ends the alarm, and closes an incident that has no other cause.</summary>
    public static bool IsProblemOver(in Assessments found, Recovery recovery) =>
        recovery switch
        {
            Recovery.Normal or Recovery.Overdue or Recovery.Removed => !found.IsOn,
            Recovery.Learned => !found.Has(ReasonCodes.HeldLevel),
            _ => false,
        };

    /// <summary>May the baseline learn this anomaly after <c>acceptAfter</c>? Beside a held level, only the other values.</summary>
    public static bool MayLearn(in Assessments found, AlarmFeedback feedback) =>
        feedback == AlarmFeedback.None
        && !found.Has(ReasonCodes.Drift | ReasonCodes.Stuck)
        && (found.Has(ReasonCodes.HeldLevel) || !IsGross(found));

    /// <summary>True if the time for <c>acceptAfter</c> starts again, because there is nothing that the baseline could learn.</summary>
    public static bool RestartsAcceptance(in Assessments found) => found.Has(ReasonCodes.Stuck) || (found.Level.IsOn && !found.Checks.IsOn);

    /// <summary>True if only a person can accept the change.</summary>
    /// <param name="isAway">True while the machine is in another mode than at the alarm's beginning.</param>
    public static bool NeedsFeedback(in Assessments found, AlarmFeedback feedback, bool isAway) =>
        feedback == AlarmFeedback.None && (IsGross(found) || (isAway && found.Has(ReasonCodes.OftenGross)));

    /// <summary>True if a remembered false alarm may suppress this anomaly.</summary>
    public static bool MaySuppress(in Assessments found) =>
        !found.Has(ReasonCodes.HeldLevel | ReasonCodes.Drift) && (found.Checks.IsOn || !found.Has(ReasonCodes.Rise));

    /// <summary>True if the checks have found a further fault since a level is held.</summary>
    /// <remarks>One fault shows in many bands of a signal, so there a further band is no further fault.</remarks>
    public static bool HasFurtherFault(in Assessments found) =>
        !found.HasSpectrum && found.Has(ReasonCodes.HeldLevel) && found.Checks.Since > found.Level.Since;

    /// <summary>The check that the alarm must name first, because it has outlasted all others; null for none.</summary>
    public static string? RemainingCheck(in Assessments found) =>
        found.Has(ReasonCodes.HeldLevel) && !found.Checks.IsOn ? LevelHold.Name
        : found.Checks.Reasons == ReasonCodes.Drift ? CheckSet.NameOf(Check.Drift)
        : null;

    private static bool IsGross(in Assessments found) => found.Has(ReasonCodes.RecentlyGross) || found.Rise.IsOn;

    private static bool IsLagging(in Assessments found) =>
        !found.Level.IsOn
        && (!found.Rise.IsOn || found.Has(ReasonCodes.Standstill))
        && (found.Checks.Reasons & ~Lagging) == ReasonCodes.None;
}
