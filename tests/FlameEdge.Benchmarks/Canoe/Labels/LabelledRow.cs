namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>A row and its class. Rows that a stream repeats share their array, and so are equal.</summary>
internal readonly record struct LabelledRow(float[] Values, int Label);
