namespace FlameEdge.Models.Description;

/// <summary>A failed read that five learned rows of one class had, so that it may mark this class.</summary>
/// <param name="Column">The <see cref="DescribedFeature.Input"/> that had it.</param>
/// <param name="Value">The number as it was measured, such as 65535.</param>
internal sealed record LearnedRead(string Column, double Value);
