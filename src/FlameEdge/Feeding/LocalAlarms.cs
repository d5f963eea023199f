using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Journal;
using FlameEdge.Waiting;

namespace FlameEdge.Feeding;

/// <summary>Streams the alarms in the journal of an agent of this process. Each reader keeps only its place. Thread-safe.</summary>
internal sealed class LocalAlarms : IAsyncDisposable
{
    /// <summary>The number of the newest entries that stay in memory when the agent has closed its journal.</summary>
    public const int Kept = 10_000;

    private readonly AsyncLock _gate = new();
    private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<JournalEntry> _last = [];
    private string _agent = string.Empty;
    private AgentJournal? _journal;
    private (long First, long End) _ofRun;

    /// <summary>Completes when the journal can be read.</summary>
    public Task Opened => _opened.Task;

    /// <summary>Lets the readers begin. Dispose the result after the last entry, and before the agent's state is closed.</summary>
    public LocalAlarms Open(string agent, AgentJournal journal)
    {
        _agent = agent;
        _journal = journal;
        _opened.SetResult();
        return this;
    }

    /// <summary>Streams the alarms until the journal is closed. Call it after <see cref="Opened"/>.</summary>
    /// <param name="since">The stream begins at the first entry at or after this time; null for all of this run.</param>
    /// <param name="isShown">Selects the datasets.</param>
    public async IAsyncEnumerable<AlarmChange> WatchAsync(
        DateTimeOffset? since,
        Predicate<string> isShown,
        TimeProvider time,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var place = await FindAsync(since, cancellationToken);
        var hasBegun = since is null;
        while (await ReadAsync(place, cancellationToken) is { } part)
        {
            if (part.Next - place - part.Entries.Count is > 0 and var lost)
            {
                // The first entry may be among the lost ones.
                hasBegun = true;
                var why = _closed.Task.IsCompleted ? "the agent has stopped" : "its journal was full or a file was damaged";
                var text = $"{lost} entries of the agent's journal cannot be read any more, because {why}";
                yield return AlarmChange.Notice(AlarmChangeType.Missed, _agent, text, time.GetUtcNow());
            }

            // Each dataset has its own clock, so later entries can have earlier times.
            var entries = part.Entries.SkipWhile(entry => !hasBegun && entry.Time < since).ToList();
            hasBegun |= entries.Count > 0;
            foreach (var change in entries.Select(entry => AlarmChange.Of(_agent, entry)))
            {
                if (change is { Type: AlarmChangeType.Missed } || (change is { Dataset: { } dataset } && isShown(dataset)))
                {
                    yield return change;
                }
            }

            place = part.Next;
        }
    }

    /// <summary>Keeps the last entries for the readers that have not read them yet.</summary>
    public async ValueTask DisposeAsync()
    {
        using var held = await _gate.EnterAsync(CancellationToken.None);
        try
        {
            if (_journal is { } journal)
            {
                _ofRun = await journal.FindAsync(since: null, CancellationToken.None);
                for (var place = Math.Max(0, _ofRun.End - Kept); place < _ofRun.End; )
                {
                    var part = await journal.ReadFromAsync(place, CancellationToken.None);
                    _last.AddRange(part.Entries);
                    place = part.Next;
                }
            }
        }
        catch (StateException)
        {
            // The store reports its own fault, and the readers find the gap.
        }
        finally
        {
            _journal = null;
            _closed.TrySetResult();
        }
    }

    private async Task<long> FindAsync(DateTimeOffset? since, CancellationToken cancellationToken)
    {
        using var held = await _gate.EnterAsync(cancellationToken);
        return _journal is { } journal ? (await journal.FindAsync(since, cancellationToken)).First
            : since is null ? _ofRun.First
            : _last is [var oldest, ..] && oldest.Time < since ? oldest.Number
            : 0;
    }

    // Waits for entries after a place. Returns null if none will come.
    private async Task<JournalPart?> ReadAsync(long place, CancellationToken cancellationToken)
    {
        while (true)
        {
            Task stored;
            using (await _gate.EnterAsync(cancellationToken))
            {
                if (_journal is not { } journal)
                {
                    return place < _ofRun.End ? new(_last.FindAll(entry => entry.Number >= place), _ofRun.End) : null;
                }

                stored = journal.Stored;
                if (await journal.ReadFromAsync(place, cancellationToken) is var part && part.Next > place)
                {
                    return part;
                }
            }

            await Task.WhenAny(stored, _closed.Task).WaitAsync(cancellationToken);
        }
    }
}
