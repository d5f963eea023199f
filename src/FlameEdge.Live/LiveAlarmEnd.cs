namespace FlameEdge.Live;

/// <summary>Why an alarm has ended, if not because the device was found normal.</summary>
/// <param name="Reason">
/// <c>accepted</c>, <c>paused</c>, <c>answered</c>, <c>repaired</c>, <c>removed</c> or <c>unchecked</c>; <c>resting</c> if its incident
/// goes on; <c>divided</c> if the alarm of all devices goes on at some of them.
/// </param>
/// <param name="Text">The reason in words, such as <c>it is paused</c>.</param>
public sealed record LiveAlarmEnd(string Reason, string Text)
{
    internal static LiveAlarmEnd Paused { get; } = new("paused", "it is paused");

    internal static LiveAlarmEnd Repaired { get; } = new("repaired", "a person has reported the repair");

    internal static LiveAlarmEnd Resting { get; } = new("resting", "within the limit, but not yet checked in the mode in which it began");

    internal static LiveAlarmEnd Unwatched { get; } = Removed("it is not watched any more");

    internal bool IsAcceptance => Reason == "accepted";

    internal static LiveAlarmEnd Accepted(string change) => new("accepted", change);

    internal static LiveAlarmEnd Unchecked(string why) => new("unchecked", why);

    internal static LiveAlarmEnd Answered(string answer) => new("answered", $"a person has answered '{answer}'");

    internal static LiveAlarmEnd Removed(string text) => new("removed", text);
}
