using FlameEdge.Live.Journal;

namespace FlameEdge.Client.Devices;

/// <summary>What one agent has sent of its journal.</summary>
/// <param name="Agent">The agent's name.</param>
/// <param name="Entries">The entries, the newest first.</param>
internal sealed record JournalReading(string Agent, IReadOnlyList<JournalEntry> Entries)
{
    /// <summary>Why entries are missing, without the agent's name; null if none are.</summary>
    public string? Problem { get; init; }

    /// <summary>True if the agent has older entries than the reader has asked for.</summary>
    public bool HasMore { get; init; }

    /// <summary>True if the agent has sent all that it has of the requested entries.</summary>
    public bool IsAnswered { get; init; }
}
