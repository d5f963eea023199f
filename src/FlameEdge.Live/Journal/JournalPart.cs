namespace FlameEdge.Live.Journal;

/// <summary>The entries that follow a place in a journal.</summary>
/// <param name="Entries">The entries, the oldest first. Lost ones leave gaps in the numbers.</param>
/// <param name="Next">The place after them. It is the same place if the journal has nothing newer.</param>
internal sealed record JournalPart(IReadOnlyList<JournalEntry> Entries, long Next);
