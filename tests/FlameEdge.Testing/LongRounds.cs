namespace FlameEdge.Testing;

/// <summary>The deadline in tests that are not about deadlines. A busy machine reaches the usual one, which changes the bits.</summary>
public static class LongRounds
{
    /// <summary>The value for <c>--set</c>. A later value for the same key replaces it.</summary>
    public const string Setting = "rounds.deadline=10m";

    /// <summary>The same for a plan that a test makes in code.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromMinutes(10);
}
