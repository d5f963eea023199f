namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The stream of a site that has so many labels of its fault.</summary>
internal sealed record Target(int Fault, int Labels, LabelledRow[] Rows);
