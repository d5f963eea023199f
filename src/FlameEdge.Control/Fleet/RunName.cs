using FlameEdge.Topology;

namespace FlameEdge.Control.Fleet;

/// <summary>One submission or run of a job, written as <c>JOB.GENERATION</c> in messages and as the name of its folder.</summary>
internal sealed record RunName(string Job, string Generation)
{
    private const int GenerationLength = 12;

    /// <summary>Reads a name; null if it is not valid, and so cannot be a folder.</summary>
    public static RunName? Read(string text) =>
        text.Split('.') is [var job, { Length: GenerationLength } generation]
        && SafeName.IsSafe(job)
        && generation.All(char.IsAsciiHexDigitLower)
            ? new(job, generation)
            : null;

    public override string ToString() => $"{Job}.{Generation}";
}
