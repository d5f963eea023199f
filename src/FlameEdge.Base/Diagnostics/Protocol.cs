namespace FlameEdge.Diagnostics;

/// <summary>What the programs of a fleet, and the workers of a job, must have in common.</summary>
internal static class Protocol
{
    /// <summary>
    /// Programs with different numbers do not train together. Raise it when an older program would misread a message or a task.
    /// Programs up to 0.5.0 send no number, which counts as 0.
    /// </summary>
    public const int Number = 2;

    /// <summary>The first number whose programs use the present topics. Today's access rights lock out older ones.</summary>
    public const int FirstWithPresentTopics = 1;

    /// <summary>Which of two programs with different numbers needs the upgrade: the other one with its number, or this one.</summary>
    public static string OlderOf(string other, int number, string self) => number < Number ? other : self;
}
