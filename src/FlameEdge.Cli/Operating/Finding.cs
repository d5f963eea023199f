using FlameEdge.Agent;

namespace FlameEdge.Cli.Operating;

/// <summary>A line of <c>doctor</c>.</summary>
/// <param name="IsWell">False if the user needs to act.</param>
/// <param name="What">The item that was checked.</param>
/// <param name="Text">Its state, and the remedy if there is a problem.</param>
/// <param name="Code">The exit code for this finding.</param>
internal sealed record Finding(bool IsWell, string What, string Text, int Code = ExitCode.Ok)
{
    /// <summary>True for a note, which is not a fault but is worth knowing.</summary>
    public bool IsNote { get; init; }

    /// <summary>True for a line of the list of problems. It decides the exit code only if all other checks pass.</summary>
    public bool IsOfList { get; init; }
}
