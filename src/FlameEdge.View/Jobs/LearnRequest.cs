namespace FlameEdge.View.Jobs;

/// <summary>The button <i>Learn together</i>.</summary>
/// <param name="Dataset">The dataset's name on all agents.</param>
/// <param name="IsShared">True for one model for all.</param>
internal sealed record LearnRequest(string? Dataset, bool IsShared);
