using FlameEdge.Channels;

namespace FlameEdge.Live.Journal;

/// <summary>Collects the journal entries of one monitor until its next turn. Not thread-safe.</summary>
internal sealed class DatasetJournal(string dataset, TimeProvider time)
{
    private const int LongestText = 1000;

    private readonly List<JournalEntry> _entries = [];

    /// <summary>True if so many entries wait that commands must not add more.</summary>
    public bool IsFull => _entries.Count >= AgentJournal.MaxWaiting;

    /// <summary>The part of the journal for one device.</summary>
    /// <param name="level">The device's topic level.</param>
    /// <param name="name">Its name in messages.</param>
    public DeviceJournal Of(string level, string name) =>
        new(name, (shown, entry) =>
            _entries.Add(
                entry with
                {
                    Time = entry.Time == default ? time.GetUtcNow() : entry.Time,
                    Dataset = dataset,
                    Device = level,
                    Name = shown == level ? null : shown,
                    Text = RetainedForm.Cut(entry.Text, LongestText) ?? string.Empty,
                }
            )
        );

    /// <summary>Removes and returns the collected entries.</summary>
    public IReadOnlyList<JournalEntry> Take()
    {
        JournalEntry[] taken = [.. _entries];
        _entries.Clear();
        return taken;
    }
}
