using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Channels.Presence;

/// <summary>
/// Determines which workers are on a channel, from the notes of agents and workers. Thread-safe. It uses no network and no clock of its
/// own.
/// </summary>
/// <remarks>
/// A worker is present while its note names the session with which its agent is online. A deleted note is an immediate departure. A lost or
/// changed session starts a grace period, which ends with a departure unless the same or a newer run appears. If a newer run appears while
/// the older one counts as present, there is an arrival without a departure.
/// </remarks>
internal sealed partial class PresenceTable(
    ChannelEndpoint endpoint,
    PresenceOptions options,
    TimeProvider time,
    Action<Peer> arrived,
    Action<WorkerId> departed
) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<AgentId, AliveNote> _alive = [];
    private readonly Dictionary<WorkerId, Entry> _workers = [];
    private bool _isClosed;

    /// <summary>Gets a warning for each run of a peer that has another protocol number.</summary>
    internal ILogger Logger { get; init; } = NullLogger.Instance;

    /// <summary>
    /// Records a worker's note; null means that it was deleted. Ignored if the plan does not put this worker on this agent.
    /// </summary>
    public void Here(AgentId agent, WorkerId worker, HereNote? note)
    {
        lock (_gate)
        {
            if (_isClosed || !endpoint.Placement.TryGetValue(worker, out var placed) || placed != agent)
            {
                return;
            }

            var entry = EntryOf(worker, agent);
            if (note is not null && note.Incarnation < entry.Newest)
            {
                return;
            }

            entry.Note = note;

            // A worker that has left may return with an empty disk and a lower incarnation.
            entry.Newest = note?.Incarnation ?? 0;
            entry.IsHereConfirmed = true;
            Review(worker, entry);
        }
    }

    /// <summary>Records a worker's message with its agent's status, unless a later one has overtaken it.</summary>
    public void Take(AgentId agent, WorkerId worker, HereMessage message)
    {
        lock (_gate)
        {
            var known = _workers.GetValueOrDefault(worker);
            var isSameSession = known?.Last?.Session == message.Alive.Session;
            var isLate = isSameSession
                ? message.Number < known?.Last?.Number
                : message.Note is null || message.Note.Incarnation < known?.Newest;
            if (isLate)
            {
                return;
            }

            Here(agent, worker, message.Note);
            if (_workers.GetValueOrDefault(worker) is { } entry && entry.Agent == agent)
            {
                entry.Last = (message.Alive.Session, message.Number);
                Alive(agent, message.Alive);
            }
        }
    }

    /// <summary>Records an agent's connection status.</summary>
    public void Alive(AgentId agent, AliveNote note)
    {
        lock (_gate)
        {
            var known = _alive.GetValueOrDefault(agent);
            if (_isClosed || (known is not null && !note.IsNewsAfter(known)))
            {
                return;
            }

            _alive[agent] = note;
            foreach (var (worker, entry) in _workers)
            {
                if (entry.Agent == agent)
                {
                    entry.IsAliveConfirmed = true;
                    Review(worker, entry);
                }
            }
        }
    }

    /// <summary>
    /// Starts the grace period after this process has reconnected. Peers that do not appear again in time count as having left.
    /// </summary>
    public void Reconnected()
    {
        lock (_gate)
        {
            foreach (var (worker, entry) in _workers)
            {
                if (entry.Present is not null)
                {
                    entry.IsHereConfirmed = entry.IsAliveConfirmed = false;
                    Doubt(worker, entry, options.ReturnGrace);
                }
            }
        }
    }

    /// <summary>Removes workers that have moved or are no longer in the plan. Reports a departure for each one that was present.</summary>
    public void Moved(IEnumerable<WorkerId> gone)
    {
        lock (_gate)
        {
            foreach (var worker in gone)
            {
                if (!_workers.Remove(worker, out var entry))
                {
                    continue;
                }

                entry.CancelGrace();
                if (entry.Present is not null)
                {
                    departed(worker);
                }
            }
        }
    }

    /// <summary>Returns a worker's note, or null if the worker is not present.</summary>
    public HereNote? NoteOf(WorkerId worker)
    {
        lock (_gate)
        {
            return _workers.TryGetValue(worker, out var entry) && entry.Present is not null ? entry.Note : null;
        }
    }

    /// <summary>Returns the notes of an agent's workers that are present.</summary>
    public IReadOnlyList<HereNote> NotesOf(AgentId agent)
    {
        lock (_gate)
        {
            return
            [
                .. _workers
                    .Values.Where(entry => entry.Agent == agent && entry.Present is not null)
                    .Select(entry => entry.Note)
                    .OfType<HereNote>(),
            ];
        }
    }

    /// <summary>Forgets all peers when this worker leaves. Reports no departures.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            foreach (var entry in _workers.Values)
            {
                entry.CancelGrace();
            }

            _workers.Clear();
            _alive.Clear();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            Clear();
            _isClosed = true;
        }
    }

    /// <summary>True if the worker is present, and its note and heartbeat have arrived since this process last connected.</summary>
    internal bool IsConfirmed(WorkerId worker)
    {
        lock (_gate)
        {
            return _workers.GetValueOrDefault(worker) is { Present: not null, IsHereConfirmed: true, IsAliveConfirmed: true };
        }
    }

    /// <summary>The last note and heartbeat of a worker, also if it is not present. Each is null if it is unknown.</summary>
    internal (HereNote? Note, AliveNote? Sign) LastOf(WorkerId worker, AgentId agent)
    {
        lock (_gate)
        {
            return (_workers.GetValueOrDefault(worker)?.Note, _alive.GetValueOrDefault(agent));
        }
    }

    private Entry EntryOf(WorkerId worker, AgentId agent)
    {
        if (!_workers.TryGetValue(worker, out var entry))
        {
            _workers[worker] = entry = new Entry(agent);
            entry.IsAliveConfirmed = _alive.ContainsKey(agent);
        }

        return entry;
    }

    private bool IsUp(Entry entry) =>
        entry.Note is not null
        && _alive.TryGetValue(entry.Agent, out var agent)
        && agent.State == AliveNote.Online
        && agent.Session == entry.Note.Session;

    private void Review(WorkerId worker, Entry entry)
    {
        if (entry.Note is { Protocol: not Protocol.Number } other && IsUp(entry))
        {
            Refuse(worker, entry, other);
        }
        else if (entry.Note is { } note && IsUp(entry))
        {
            if (entry is { IsHereConfirmed: true, IsAliveConfirmed: true })
            {
                entry.CancelGrace();
            }

            var peer = new Peer(worker, note.Incarnation, new PeerCard(note.Samples) { Replica = note.Replica, Data = note.Data });
            if (entry.Present != peer)
            {
                entry.Present = peer;
                arrived(peer);
            }
        }
        else if (entry.Present is not null)
        {
            if (entry.Note is null)
            {
                Depart(worker, entry);
            }
            else if (entry.Doubt is null)
            {
                Doubt(worker, entry, options.LostGrace);
            }
        }
    }

    private void Refuse(WorkerId worker, Entry entry, HereNote note)
    {
        if (entry.Present is not null)
        {
            Depart(worker, entry);
        }

        if (entry.RefusedSession != note.Session)
        {
            entry.RefusedSession = note.Session;
            var older = note.Protocol < Protocol.Number ? worker : endpoint.Self;
            LogRefused(Logger, endpoint.Self.Value, Protocol.Number, worker.Value, note.Protocol, older.Value);
        }
    }

    private void Doubt(WorkerId worker, Entry entry, TimeSpan grace)
    {
        entry.CancelGrace();
        var doubt = entry.GraceNumber;
        entry.Begin(time.CreateTimer(_ => EndOfGrace(worker, entry, doubt), null, grace, Timeout.InfiniteTimeSpan));
    }

    private void EndOfGrace(WorkerId worker, Entry entry, int doubt)
    {
        lock (_gate)
        {
            if (entry.GraceNumber != doubt)
            {
                return;
            }

            entry.CancelGrace();
            if (entry.Present is not null && !(entry is { IsHereConfirmed: true, IsAliveConfirmed: true } && IsUp(entry)))
            {
                Depart(worker, entry);
            }
        }
    }

    private void Depart(WorkerId worker, Entry entry)
    {
        entry.CancelGrace();
        entry.Present = null;
        departed(worker);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} (protocol {Own}) cannot train with {Peer} (protocol {Other}). Upgrade FlameEdge where {Older} runs, and start it again."
    )]
    private static partial void LogRefused(ILogger logger, string self, int own, string peer, int other, string older);

    private sealed class Entry(AgentId agent)
    {
        public AgentId Agent { get; } = agent;

        public HereNote? Note { get; set; }

        public long Newest { get; set; }

        public (string Session, long Number)? Last { get; set; }

        public Peer? Present { get; set; }

        public string? RefusedSession { get; set; }

        public bool IsHereConfirmed { get; set; }

        public bool IsAliveConfirmed { get; set; }

        public ITimer? Doubt { get; private set; }

        public void Begin(ITimer timer) => Doubt = timer;

        /// <summary>Identifies the current grace period, because a timer may fire while it is being cancelled.</summary>
        public int GraceNumber { get; private set; }

        public void CancelGrace()
        {
            Doubt?.Dispose();
            Doubt = null;
            GraceNumber++;
        }
    }
}
