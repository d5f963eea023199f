using FlameEdge.Telemetry;

namespace FlameEdge.Live.Numbers;

/// <summary>The part of a monitor's model that gives measured values.</summary>
/// <param name="Model">The model; null for one that names classes.</param>
internal sealed record NumbersInUse(INumberModel? Model)
{
    /// <summary>The names of the differences between measured and expected values, which follow a window's values.</summary>
    public IReadOnlyList<string> Differences { get; } = [.. (Model?.Labels ?? []).Select(static label => $"{label.Column} minus expected")];

    /// <summary>Appends the differences between measured and expected values to the windows of one device.</summary>
    /// <param name="rows">The windows, oldest first, preceded by the earlier ones that the model needs.</param>
    public IReadOnlyList<HistoryRow> Compare(IReadOnlyList<HistoryRow> rows) =>
        Model is null ? rows : With(rows, new WindowComparison(Model).Take(rows, TimeSpan.Zero, DateTimeOffset.UnixEpoch));

    /// <summary>Appends the differences of a finished comparison to the windows.</summary>
    public static IReadOnlyList<HistoryRow> With(IReadOnlyList<HistoryRow> rows, IReadOnlyList<ComparedWindow> compared) =>
        [.. rows.Zip(compared, static (row, found) => row with { Values = [.. row.Values, .. found.Differences] })];
}
