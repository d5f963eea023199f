using FlameEdge.Telemetry;

namespace FlameEdge.Control.Fleet;

/// <summary>Decides by its figures whether a dataset works.</summary>
internal static class TelemetryHealth
{
    // Released agents do not report that they are still filling their first window. So a dataset may have no row until this many messages
    // have arrived.
    private const int ManyMessages = 100;

    // The first windows of a counter, and those before the first label, give no row. That is not a fault.
    private const int FewMessages = 20;

    public static bool IsWell(TelemetryFigures figures) =>
        figures.Fault is null
        && OwnMessages(figures) > 0
        && !DropsMost(figures)
        && !LacksRows(figures)
        && Dropped(figures, static reason => reason == DropReason.Failed) == 0;

    // Repeated retained messages are dropped without being counted as messages.
    private static long OwnMessages(TelemetryFigures figures) =>
        figures.Messages - Dropped(figures, static reason => reason == DropReason.OtherDevice);

    // Agents that report their recent losses also report a full dataset as a fault. For released agents, all drops since their start count.
    private static bool DropsMost(TelemetryFigures figures) =>
        figures.DroppedPercent is { } percent
            ? percent > 50
                || 2 * Dropped(figures, static reason => reason?.Kind == DropKind.Window) > Math.Max(FewMessages, OwnMessages(figures))
            : 2 * Dropped(figures, static reason => reason?.Kind != DropKind.Harmless) > OwnMessages(figures)
                || Dropped(figures, static reason => reason == DropReason.TooManyDevices) > 0;

    private static bool LacksRows(TelemetryFigures figures) =>
        (figures.Windows ?? figures.Rows.Values.Sum()) == 0
        && figures.Waiting is null
        && (OwnMessages(figures) >= ManyMessages || Dropped(figures, static reason => reason?.Kind != DropKind.Harmless) > 0);

    public static long Dropped(TelemetryFigures figures, Func<DropReason?, bool> counts) =>
        figures.Dropped.Where(drop => counts(DropReason.Of(drop.Key))).Sum(static drop => drop.Value);
}
