namespace FlameEdge.Telemetry;

/// <summary>Why a message or a window is not used.</summary>
/// <param name="Name">Its name in figures and metrics. Released names stay.</param>
/// <param name="Kind">What it means for the dataset.</param>
/// <param name="Explanation">The text that <c>doctor</c> prints: what was dropped, and what to do.</param>
internal sealed record DropReason(string Name, DropKind Kind, string Explanation)
{
    public static DropReason Malformed { get; } =
        new("malformed", DropKind.Message, "the message is unreadable, or the field has no number; check the probe, 'fields' and 'format'");

    public static DropReason NoValues { get; } =
        new("no values", DropKind.Message, "the message had no value of any field; check the probe");

    public static DropReason UnknownLabel { get; } =
        new("unknown label", DropKind.Message, "the label is not in 'classes'; correct it, or add it there");

    public static DropReason UnknownAlias { get; } =
        new("unknown alias", DropKind.Message, "the agent has missed a Sparkplug birth; send the node the command 'Node Control/Rebirth'");

    public static DropReason TooMany { get; } = new("too many", DropKind.Message, "more messages came than 'maximumRate' allows; raise it");

    public static DropReason TooManyDevices { get; } =
        new("too many devices", DropKind.Message, "the dataset is full; raise 'maxDevices', or forget unused devices");

    public static DropReason TooSlow { get; } =
        new("too slow", DropKind.Message, "messages came faster than the agent could read them; send fewer, or use a faster gateway");

    public static DropReason WrongTime { get; } =
        new("wrong time", DropKind.Message, "the reading's time was far from those around it; check the sensor's clock");

    public static DropReason Late { get; } =
        new("late", DropKind.Message, "the reading came after its window was complete; check the sensor's connection");

    public static DropReason Gap { get; } =
        new("gap", DropKind.Message, "a gap in time ended a window before it was complete; check the connection, 'rateHz' or 'hold'");

    public static DropReason IncompleteBurst { get; } =
        new(
            "incomplete burst",
            DropKind.Message,
            "a burst lacked a part, or did not fill a window; check the connection, 'burst' and 'window'"
        );

    public static DropReason Failed { get; } =
        new("failed", DropKind.Message, "the message caused an error in the agent; please report it, with the line of the log");

    public static DropReason NoLabel { get; } =
        new("no label", DropKind.Window, "a window had no class, or no value at the time of 'ahead'; see 'label.otherwise' and 'hold'");

    public static DropReason NoOlderValue { get; } =
        new("no older value", DropKind.Window, "a window had no value at a time of 'lags'; check for gaps, or set 'hold'");

    public static DropReason TooFarAhead { get; } =
        new("too far ahead", DropKind.Window, "too many windows waited for their label; shorten 'ahead', or make windows longer");

    public static DropReason EmptyWindow { get; } =
        new("empty window", DropKind.Window, "a window had no value of any field, as at the start or the reset of a counter");

    public static DropReason ClassChanged { get; } =
        new("class changed", DropKind.Window, "the class changed before the window was complete; shorter windows lose less");

    public static DropReason Repeated { get; } = new("repeated", DropKind.Harmless, "the same reading had come before, and counts once");

    public static DropReason Backlog { get; } =
        new("backlog", DropKind.Harmless, "the reading waited at the broker and has no time of its own; only states and limits count");

    public static DropReason FailedRead { get; } =
        new(
            "failed read",
            DropKind.Harmless,
            "a full-scale number or a bad quality, counted as a missing value; check the probe and its cable"
        );

    public static DropReason OtherDevice { get; } =
        new("other device", DropKind.Harmless, "the sender has never had any of the fields; a narrower 'filter' leaves it out");

    public static DropReason OtherMetrics { get; } =
        new("other metrics", DropKind.Harmless, "the message was a Sparkplug command, or only other values had changed");

    /// <summary>All reasons.</summary>
    public static IReadOnlyList<DropReason> All { get; } =
    [
        Malformed,
        NoValues,
        UnknownLabel,
        UnknownAlias,
        TooMany,
        TooManyDevices,
        TooSlow,
        WrongTime,
        Late,
        Gap,
        IncompleteBurst,
        Failed,
        NoLabel,
        NoOlderValue,
        TooFarAhead,
        EmptyWindow,
        ClassChanged,
        Repeated,
        Backlog,
        FailedRead,
        OtherDevice,
        OtherMetrics,
    ];

    /// <summary>The reason of a key in the figures, such as <c>malformed temperature</c>; null for an unknown one.</summary>
    public static DropReason? Of(string key) =>
        All.Where(reason => key == reason.Name || key.StartsWith($"{reason.Name} ", StringComparison.Ordinal))
            .MaxBy(static reason => reason.Name.Length);
}
