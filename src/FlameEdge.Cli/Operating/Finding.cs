using FlameEdge.Agent;

namespace FlameEdge.Cli.Operating;

/// <summary>A line of <c>doctor</c>.</summary>
/// <param name="IsWell">False where a person has something to do.</param>
/// <param name="What">What was looked at.</param>
/// <param name="Text">How it is, and the remedy where it is not well.</param>
/// <param name="Code">The exit code that stands for it.</param>
internal sealed record Finding(bool IsWell, string What, string Text, int Code = ExitCode.Ok)
{
    /// <summary>True for what is no fault, but worth knowing.</summary>
    public bool IsNote { get; init; }
}
