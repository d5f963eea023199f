namespace FlameEdge.View.Jobs;

/// <summary>The request that the button <i>Learn together</i> sends.</summary>
/// <param name="Dataset">The dataset's name on all agents.</param>
/// <param name="IsShared">True to learn one model that all agents share.</param>
internal sealed record LearnRequest(string? Dataset, bool IsShared);
