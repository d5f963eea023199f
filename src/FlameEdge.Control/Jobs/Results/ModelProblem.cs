using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Something about the models on live data that needs an operator. All fields but the text identify it.</summary>
/// <param name="Kind">One of <see cref="ProblemKinds"/>.</param>
/// <param name="Text">What is wrong, and what to do.</param>
internal sealed record ModelProblem(string Kind, string? Job, string? Agent, string? Dataset, string Text);
