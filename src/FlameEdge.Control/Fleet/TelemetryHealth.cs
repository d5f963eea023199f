using FlameEdge.Telemetry;

namespace FlameEdge.Control.Fleet;

/// <summary>Decides by its figures whether a dataset works.</summary>
internal static class TelemetryHealth
{
    // A dataset that has no row after this many messages, and does not wait for its first window, has a fault.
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

    private static bool DropsMost(TelemetryFigures figures) =>
        figures.DroppedPercent > 50
        || 2 * Dropped(figures, static reason => reason?.Kind == DropKind.Window) > Math.Max(FewMessages, OwnMessages(figures));

    private static bool LacksRows(TelemetryFigures figures) =>
        (figures.Windows ?? figures.Rows.Values.Sum()) == 0
        && figures.Waiting is null
        && (OwnMessages(figures) >= ManyMessages || Dropped(figures, static reason => reason?.Kind != DropKind.Harmless) > 0);

    public static long Dropped(TelemetryFigures figures, Func<DropReason?, bool> counts) =>
        figures.Dropped.Where(drop => counts(DropReason.Of(drop.Key))).Sum(static drop => drop.Value);
}
