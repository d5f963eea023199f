namespace FlameEdge.Collaborative.Bench;

/// <summary>An event in a benchmark run.</summary>
/// <param name="Batch">The number of the batch after the change, from 1.</param>
/// <param name="Kind"><c>drift</c>, <c>request</c>, <c>packet</c>, <c>verdict</c>.</param>
/// <param name="Site">The site at which it happened.</param>
/// <param name="Text">A description for people.</param>
internal sealed record StoryLine(int Batch, string Kind, string Site, string Text);
