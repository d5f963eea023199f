using FlameEdge.Channels;
using FlameEdge.Files;

namespace FlameEdge.Live.Journal;

/// <summary>Fills one page of a reply, from new entries to old ones.</summary>
/// <param name="topic">The topic of the request.</param>
/// <param name="from">The time of the oldest entry that is asked for.</param>
internal sealed class JournalSearch(LiveTopic topic, JournalRequest request, DateTimeOffset from)
{
    // With its longest entry, a page stays below the size of an announcement.
    private const int PageBytes = 40 * 1024;

    // New alarms wait for a page, so a search for a quiet device reads only this many files for each.
    private const int MaxFiles = 16;

    private readonly List<JournalEntry> _found = [];
    private long _before = request.Before ?? long.MaxValue;
    private DateTimeOffset? _lostUntil;
    private int _bytes;
    private int _files;

    private bool IsFull => _bytes >= PageBytes || _found.Count >= request.Most;

    /// <param name="rows">The entries after those of the archive.</param>
    public async Task<JournalPage> RunAsync(JournalArchive archive, List<JournalLine> rows, CancellationToken cancellationToken)
    {
        var segments = rows.Count == 0 ? archive.Segments : [.. archive.Segments, archive.Describe(rows)];
        for (var index = segments.Count - 1; index >= 0; index--)
        {
            var segment = segments[index];
            if (segment.First >= _before || segment.Newest < from)
            {
                continue;
            }

            if (IsFull || _files++ == MaxFiles)
            {
                return PageOf(_before);
            }

            var lines = segment.Blob is { } name
                ? await archive.ReadAsync(name, cancellationToken)
                : rows.ConvertAll(static row => new ReadOnlyMemory<byte>(row.Json));
            if (lines is null)
            {
                _lostUntil ??= segment.Newest;
            }
            else if (!TakeAll(lines, segment))
            {
                return PageOf(_before);
            }

            _before = segment.First;
            if (segment.First > (index == 0 ? 0 : segments[index - 1].End) && segment.Previous >= from)
            {
                _lostUntil ??= segment.Previous;
            }
        }

        return PageOf(null);
    }

    // Returns false if the page is full before the first line.
    private bool TakeAll(List<ReadOnlyMemory<byte>> lines, JournalSegment segment)
    {
        for (var index = (int)Math.Min(lines.Count, _before - segment.First) - 1; index >= 0; index--)
        {
            if (JournalJson.Default.JournalEntry.TryRead(lines[index].Span) is not { } entry || !IsAskedFor(entry))
            {
                continue;
            }

            if (IsFull)
            {
                return false;
            }

            _found.Add(entry);
            _bytes += lines[index].Length;
            _before = entry.Number;
        }

        return true;
    }

    private bool IsAskedFor(JournalEntry entry) => entry.Number < _before && entry.Time >= from && JournalRequest.Covers(topic, entry);

    private JournalPage PageOf(long? next) =>
        new(request.Mark, _found)
        {
            Before = request.Before,
            Next = next,
            Follows = next is not null && _found.Count < request.Most,
            LostUntil = _lostUntil,
        };
}
