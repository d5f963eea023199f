namespace FlameEdge.Diagnostics;

/// <summary>What the programs of a fleet, and the workers of a job, must have in common.</summary>
internal static class Protocol
{
    /// <summary>
    /// Programs with different numbers do not train together. Raise it when an older program would misread a message or a task.
    /// Programs up to 0.5.0 send no number, which counts as 0.
    /// </summary>
    public const int Number = 1;
}
