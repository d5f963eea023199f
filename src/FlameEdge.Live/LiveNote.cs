namespace FlameEdge.Live;

/// <summary>What a person has written about a device.</summary>
/// <param name="Text">The note, of at most 500 characters. It can contain anything.</param>
/// <param name="Time">When the agent received it.</param>
public sealed record LiveNote(string Text, DateTimeOffset Time)
{
    /// <summary>The name that came with the note. Missing without one.</summary>
    public string? By { get; init; }

    internal const int LongestText = 500;
}
