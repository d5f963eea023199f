namespace FlameEdge.Live.Journal;

/// <summary>One message of the reply to the command <c>journal</c>.</summary>
/// <param name="Id">The mark that the command had.</param>
/// <param name="Journal">Entries, the newest first.</param>
internal sealed record JournalPage(string Id, IReadOnlyList<JournalEntry> Journal)
{
    /// <summary>The entries are older than this number. Missing if they are the newest.</summary>
    public long? Before { get; init; }

    /// <summary>The value of <c>before</c> for older entries. Missing if there are none.</summary>
    public long? Next { get; init; }

    /// <summary><c>true</c> if the next message follows without a further command.</summary>
    public bool Follows { get; init; }

    /// <summary>Entries up to this time are missing, because the journal was full or a file was damaged.</summary>
    public DateTimeOffset? LostUntil { get; init; }
}
