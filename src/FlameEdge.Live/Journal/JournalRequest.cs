using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Live.Journal;

/// <summary>A client's request for entries of the journal: <c>journal 7d [before N] [most N] MARK</c>.</summary>
/// <param name="Length">How far back the entries reach.</param>
/// <param name="Mark">The id by which the client recognises the reply.</param>
internal sealed record JournalRequest(TimeSpan Length, string Mark)
{
    /// <summary>The first word of the command.</summary>
    public const string Word = "journal";

    /// <summary>The most entries for one command. They fit the queue that a broker has for a slow client.</summary>
    public const int MaxEntries = 5000;

    private const int LongestMark = 36;

    /// <summary>Only entries with a lower number; null to begin with the newest.</summary>
    public long? Before { get; init; }

    /// <summary>The reply ends after this many entries.</summary>
    public int Most { get; init; } = MaxEntries;

    /// <summary>The command.</summary>
    public string Text =>
        FormattableString.Invariant(
            $"{Word} {Math.Ceiling(Length.TotalSeconds):0}s{(Before is null ? string.Empty : " before ")}{Before} most {Most} {Mark}"
        );

    /// <summary>Reads the words of a command; null if they have another form.</summary>
    public static JournalRequest? Read(ReadOnlySpan<string> words)
    {
        if (
            words is not [Word, var length, .. var options, { Length: <= LongestMark } mark]
            || !Durations.TryParse(length, JournalArchive.Kept, out var time)
        )
        {
            return null;
        }

        var request = new JournalRequest(time, mark);
        if (options is ["before", var number, ..] && NumberOf(number) is { } before)
        {
            request = request with { Before = before };
            options = options[2..];
        }

        return options switch
        {
            [] => request,
            ["most", var count] when NumberOf(count) is >= 1 and <= MaxEntries and long most => request with { Most = (int)most },
            _ => null,
        };
    }

    /// <summary>True if a command on this topic asks for the entry. A device also gets the entries of its whole dataset.</summary>
    public static bool Covers(LiveTopic topic, JournalEntry entry) =>
        topic is { Dataset: LiveTopic.All, Device: LiveTopic.All }
        || (
            topic.Dataset == entry.Dataset
            && (topic.Device == entry.Device || topic.Device == LiveTopic.All || entry.Device == LiveTopic.All)
        );

    private static long? NumberOf(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
