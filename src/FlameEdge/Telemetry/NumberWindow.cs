namespace FlameEdge.Telemetry;

/// <summary>A window of a dataset whose labels are measured values.</summary>
/// <param name="Values">What was measured in it, one a label; NaN if a value is missing.</param>
/// <param name="Inputs">
/// What a model learns from, in the order of <see cref="LearnedColumns.All"/>; null if an older value is missing.
/// </param>
/// <param name="Labelled">The rows that have got their label by it.</param>
internal sealed record NumberWindow(double[] Values, float[]? Inputs, IReadOnlyList<TelemetryRow> Labelled);
