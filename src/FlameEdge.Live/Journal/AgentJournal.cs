using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Journal;

/// <summary>Keeps an agent's alarms, and what people have done about them. Any thread may read while one writes.</summary>
/// <remarks>
/// A new entry is a row of the database. It is committed together with its device's state, so a kill neither loses nor repeats it. Rows
/// move to the <see cref="JournalArchive"/> when they fill a file, and after a day.
/// </remarks>
/// <param name="maxBytes">The size at which the oldest entries are deleted.</param>
internal sealed class AgentJournal(IStateStore state, TimeProvider time, long maxBytes = 64 << 20)
{
    /// <summary>The collection of the newest entries.</summary>
    public const string Collection = "live_journal";

    /// <summary>While this many entries cannot be stored, further ones are only counted.</summary>
    public const int MaxWaiting = 10_000;

    // A file and its longest entry stay below 85,000 bytes, because larger arrays are collected rarely.
    private const int FileBytes = 56 * 1024;
    private static readonly TimeSpan s_archivedAfter = TimeSpan.FromDays(1);

    private readonly AsyncLock _gate = new();
    private readonly Lock _adding = new();
    private readonly List<JournalEntry> _waiting = [];
    private readonly List<JournalLine> _rows = [];
    private readonly List<StateChange> _deletions = [];
    private readonly Signal _stored = new();
    private JournalArchive? _archive;
    private long _dropped;

    // The number of the first entry of this run.
    private long _first;

    private long Next => _rows is [.., var last] ? last.Number + 1 : _archive?.End ?? 0;

    /// <summary>Completes when further entries are stored.</summary>
    public Task Stored => _stored.Next;

    /// <summary>Adds entries to the next <see cref="CommitAsync"/> that succeeds.</summary>
    public void Add(IReadOnlyList<JournalEntry> entries)
    {
        lock (_adding)
        {
            if (_waiting.Count < MaxWaiting)
            {
                _waiting.AddRange(entries);
            }
            else
            {
                _dropped += entries.Count;
            }
        }
    }

    /// <summary>Stores the added entries and other changes, all or none.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async ValueTask CommitAsync(IReadOnlyList<StateChange> others, CancellationToken cancellationToken)
    {
        if (_waiting.Count == 0)
        {
            await (others.Count == 0 ? default : state.CommitAsync(others, cancellationToken));
            return;
        }

        using var held = await _gate.EnterAsync(cancellationToken);
        await StoreAsync(Waiting(), others, cancellationToken);
        _waiting.Clear();
        _dropped = 0;
    }

    /// <summary>Stores these entries and other changes, all or none. It may run beside the monitors' writes.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async ValueTask WriteAsync(
        IReadOnlyList<JournalEntry> entries,
        IReadOnlyList<StateChange> others,
        CancellationToken cancellationToken
    )
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        await StoreAsync(entries, others, cancellationToken);
    }

    /// <summary>Corrects the times of this run's entries. No monitor may add one meanwhile.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async Task CorrectAsync(ClockJump jump, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var archive = await OpenAsync(cancellationToken);
        var waiting = _waiting.ConvertAll(entry => entry.Corrected(jump));
        _waiting.Clear();
        _waiting.AddRange(waiting);
        var rows = _rows.ConvertAll(Corrected);
        _rows.Clear();
        _rows.AddRange(rows);
        await state.CommitAsync([.. rows.Where(row => row.Number >= _first).Select(static row => RowOf(row))], cancellationToken);
        await archive.RewriteAsync(_first, Corrected, cancellationToken);

        JournalLine Corrected(JournalLine line) =>
            line.Number >= _first && JournalJson.Default.JournalEntry.TryRead(line.Json) is { } entry
                ? JournalLine.Of(entry.Corrected(jump))
                : line;
    }

    /// <summary>Moves rows to the archive, and deletes what is too old.</summary>
    /// <exception cref="StateException">The state cannot be written.</exception>
    public async ValueTask TidyAsync(CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var archive = await OpenAsync(cancellationToken);
        while (DueRows() is > 0 and var count)
        {
            await archive.AddAsync(_rows[..count], cancellationToken);
            DropArchivedRows(archive);
        }

        await archive.ExpireAsync(cancellationToken);
    }

    /// <summary>Reads one page of a reply. It includes the entries that wait for the disk.</summary>
    /// <param name="topic">The topic of the request.</param>
    /// <exception cref="StateException">The state cannot be read.</exception>
    public async Task<JournalPage> ReadAsync(LiveTopic topic, JournalRequest request, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var search = new JournalSearch(topic, request, time.GetUtcNow() - request.Length);
        var archive = await OpenAsync(cancellationToken);
        var page = await search.RunAsync(archive, [.. _rows, .. LinesOf(Waiting())], cancellationToken);
        return _dropped == 0 ? page : page with { LostUntil = time.GetUtcNow() };
    }

    /// <summary>The numbers of the first entry that a reader wants, and of the next entry that will be stored.</summary>
    /// <param name="since">No entry before the first is this late. Null for the first entry of this run.</param>
    /// <exception cref="StateException">The state cannot be read.</exception>
    public async Task<(long First, long End)> FindAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var archive = await OpenAsync(cancellationToken);
        var segment = archive.Segments.FirstOrDefault(one => one.Newest >= since);
        return (since is null ? _first : segment?.First ?? (_rows is [var row, ..] ? row.Number : Next), Next);
    }

    /// <summary>Reads stored entries from a number on, at most those of one file.</summary>
    /// <exception cref="StateException">The state cannot be read.</exception>
    public async Task<JournalPart> ReadFromAsync(long number, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        var archive = await OpenAsync(cancellationToken);
        var segment = archive.Segments.FirstOrDefault(one => one.End > number);
        var lines = segment?.Blob is { } file
            ? await archive.ReadAsync(file, cancellationToken) ?? []
            : [.. _rows.Where(row => row.Number >= number).Select(static row => new ReadOnlyMemory<byte>(row.Json))];
        var entries = lines.Select(static line => JournalJson.Default.JournalEntry.TryRead(line.Span)).OfType<JournalEntry>();
        return new([.. entries.Where(entry => entry.Number >= number)], segment?.End ?? Math.Max(number, Next));
    }

    private static StateChange RowOf(JournalLine line) => new(Collection, line.Number.ToString(CultureInfo.InvariantCulture), line.Json);

    private JournalEntry[] Waiting()
    {
        lock (_adding)
        {
            return _dropped == 0
                ? [.. _waiting]
                : [.. _waiting, new("lost", $"{_dropped} entries could not be stored; check the agent's disk") { Time = time.GetUtcNow() }];
        }
    }

    private List<JournalLine> LinesOf(IReadOnlyList<JournalEntry> entries) =>
        [.. entries.Select((entry, index) => JournalLine.Of(entry with { Number = Next + index }))];

    private async ValueTask StoreAsync(
        IReadOnlyList<JournalEntry> entries,
        IReadOnlyList<StateChange> others,
        CancellationToken cancellationToken
    )
    {
        await OpenAsync(cancellationToken);
        var lines = LinesOf(entries);
        await state.CommitAsync([.. others, .. _deletions, .. lines.Select(static line => RowOf(line))], cancellationToken);
        _rows.AddRange(lines);
        _deletions.Clear();
        _stored.Send();
    }

    private int DueRows()
    {
        var bytes = 0;
        for (var count = 1; count <= _rows.Count; count++)
        {
            bytes += _rows[count - 1].Json.Length;
            if (bytes >= FileBytes)
            {
                return count;
            }
        }

        return _rows is [var first, ..] && (time.GetUtcNow() - first.Time).Duration() >= s_archivedAfter ? _rows.Count : 0;
    }

    // The next commit deletes them from the database. A start before that finds them again.
    private void DropArchivedRows(JournalArchive archive)
    {
        _deletions.AddRange(_rows.Where(line => line.Number < archive.End).Select(static line => RowOf(line) with { Document = null }));
        _rows.RemoveAll(line => line.Number < archive.End);
    }

    private async ValueTask<JournalArchive> OpenAsync(CancellationToken cancellationToken)
    {
        if (_archive is null)
        {
            var archive = new JournalArchive(state.BlobsOf(new("live-journal_0")), time, maxBytes);
            await archive.LoadAsync(cancellationToken);
            _rows.AddRange(
                from row in await state.ListAsync(Collection, cancellationToken)
                let entry = JournalJson.Default.JournalEntry.TryRead(row.Value)
                where entry is not null
                orderby entry.Number
                select new JournalLine(entry.Number, entry.Time, row.Value)
            );
            DropArchivedRows(archive);
            _archive = archive;
            _first = Next;
        }

        return _archive;
    }
}
