namespace FlameEdge.Telemetry;

/// <summary>A window of a dataset whose labels are measured values.</summary>
/// <param name="Values">The window's measured values, one per label; NaN if a value is missing.</param>
/// <param name="Inputs">The model's inputs, in the order of <see cref="LearnedColumns.All"/>; null if an older value is missing.</param>
/// <param name="Labelled">The rows that got their label when this window arrived.</param>
internal sealed record NumberWindow(double[] Values, float[]? Inputs, IReadOnlyList<TelemetryRow> Labelled);
