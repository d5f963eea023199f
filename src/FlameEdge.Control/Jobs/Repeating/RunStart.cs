using FlameEdge.Control.Jobs.Results;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The version that a run starts from.</summary>
/// <param name="Name">Such as <c>machines@3fa1c0de</c>.</param>
/// <param name="Score">Its score on the rows of its own run.</param>
internal sealed record RunStart(string Checkpoint, string Name, ModelScore? Score);
