using System.Buffers;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Live.Journal;

/// <summary>The older entries of a journal, in files that never change. Not thread-safe.</summary>
/// <remarks>Each file describes itself, so it needs no index and survives a damaged database.</remarks>
/// <param name="maxBytes">The size of all files at which the oldest one is deleted.</param>
internal sealed class JournalArchive(IBlobStore files, TimeProvider time, long maxBytes)
{
    /// <summary>How long entries are kept.</summary>
    public static readonly TimeSpan Kept = TimeSpan.FromDays(400);

    // A file takes at least one block of the disk. This also limits their number.
    private const int BlockBytes = 4096;

    // A clock that is years ahead for a while must not delete the whole journal. A full journal gains a file about every six hours.
    private static readonly TimeSpan s_expiriesApart = TimeSpan.FromHours(2);

    private readonly List<JournalSegment> _segments = [];
    private long _expiredAt = time.GetTimestamp();

    /// <summary>The files, the oldest first.</summary>
    public IReadOnlyList<JournalSegment> Segments => _segments;

    /// <summary>The number after that of the last entry.</summary>
    public long End => _segments is [.., var last] ? last.End : 0;

    /// <summary>Finds the files of earlier runs. Call it once.</summary>
    /// <exception cref="StateException">The folder cannot be read.</exception>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        IReadOnlyList<string> names;
        try
        {
            names = await files.ListAsync(cancellationToken);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the journal cannot be read: {error.Message}", error);
        }

        foreach (var name in names)
        {
            if (
                await LinesAsync(name, cancellationToken) is [var head, ..] lines
                && JournalJson.Default.JournalSegment.TryRead(head.Span) is { } segment
            )
            {
                _segments.Add(segment with { Blob = name, Bytes = lines.Sum(static line => line.Length + 1) });
            }
        }

        _segments.Sort(static (one, other) => one.First.CompareTo(other.First));
    }

    /// <summary>Describes entries that follow the last file.</summary>
    public JournalSegment Describe(IReadOnlyList<JournalLine> lines)
    {
        var previous = _segments is [.., var last] && last.End == lines[0].Number ? last.Newest : lines[0].Time;
        return new(lines[0].Number, lines[^1].Number + 1, lines.Max(static line => line.Time), previous);
    }

    /// <summary>Writes a file; durable on completion.</summary>
    public async Task AddAsync(IReadOnlyList<JournalLine> lines, CancellationToken cancellationToken)
    {
        _segments.Add(await WriteAsync(Describe(lines), lines, cancellationToken));
        while (_segments.Count > 1 && _segments.Sum(static one => (long)Math.Max(one.Bytes, BlockBytes)) > maxBytes)
        {
            await DeleteOldestAsync(cancellationToken);
        }
    }

    /// <summary>Writes the files again that have this entry or later ones.</summary>
    public async Task RewriteAsync(long first, Func<JournalLine, JournalLine> change, CancellationToken cancellationToken)
    {
        foreach (var (index, old) in _segments.Index().Where(segment => segment.Item.End > first).ToList())
        {
            List<JournalLine> lines =
            [
                .. from json in await ReadAsync(old.Blob!, cancellationToken) ?? [] // Each segment of the archive has a file.
                let entry = JournalJson.Default.JournalEntry.TryRead(json.Span)
                where entry is not null
                select change(new(entry.Number, entry.Time, json.ToArray())),
            ];
            if (lines.Count == old.End - old.First)
            {
                _segments[index] = await WriteAsync(old with { Newest = lines.Max(static line => line.Time) }, lines, cancellationToken);
                await (_segments[index].Blob == old.Blob ? default : files.DeleteAsync(old.Blob!, cancellationToken));
            }
        }
    }

    /// <summary>Deletes a file that is too old, if that is due. The last file stays, because it has the number of the next entry.</summary>
    public async ValueTask ExpireAsync(CancellationToken cancellationToken)
    {
        if (
            _segments is [var oldest, _, ..]
            && time.GetUtcNow() - oldest.Newest > Kept
            && time.GetElapsedTime(_expiredAt) >= s_expiriesApart
        )
        {
            _expiredAt = time.GetTimestamp();
            await DeleteOldestAsync(cancellationToken);
        }
    }

    /// <summary>The entries of a file, the oldest first; null if it is damaged.</summary>
    public async Task<List<ReadOnlyMemory<byte>>?> ReadAsync(string name, CancellationToken cancellationToken) =>
        await LinesAsync(name, cancellationToken) is [_, .. var entries] ? entries : null;

    private async Task<JournalSegment> WriteAsync(
        JournalSegment segment,
        IReadOnlyList<JournalLine> lines,
        CancellationToken cancellationToken
    )
    {
        var head = JsonSerializer.SerializeToUtf8Bytes(segment, JournalJson.Default.JournalSegment);
        var content = new ArrayBufferWriter<byte>(head.Length + 1 + lines.Sum(static line => line.Json.Length + 1));
        foreach (var json in lines.Select(static line => line.Json).Prepend(head))
        {
            content.Write(json);
            content.Write("\n"u8);
        }

        return segment with
        {
            Blob = await files.PutAsync(new(content.WrittenMemory), cancellationToken),
            Bytes = content.WrittenCount,
        };
    }

    private async Task DeleteOldestAsync(CancellationToken cancellationToken)
    {
        await files.DeleteAsync(_segments[0].Blob!, cancellationToken); // Each segment of the archive has a file.
        _segments.RemoveAt(0);
    }

    private async Task<List<ReadOnlyMemory<byte>>> LinesAsync(string name, CancellationToken cancellationToken)
    {
        var lines = new List<ReadOnlyMemory<byte>>();
        try
        {
            ReadOnlyMemory<byte> rest = await files.ReadAsync(name, cancellationToken);
            while (rest.Span.IndexOf((byte)'\n') is >= 0 and var end)
            {
                lines.Add(rest[..end]);
                rest = rest[(end + 1)..];
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The file counts as damaged, which a reply reports.
        }

        return lines;
    }
}
