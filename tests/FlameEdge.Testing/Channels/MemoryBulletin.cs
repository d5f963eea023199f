using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Channels.InMemory;

/// <summary>A bulletin board within one process. It stores retained notices and, for tests, can record all notices.</summary>
/// <param name="timeProvider">The clock for the timeout of <see cref="ReadAsync"/>.</param>
/// <param name="isRecording">True to keep every notice in <see cref="Posted"/>. For tests only, because the list has no limit.</param>
internal sealed class MemoryBulletin(TimeProvider? timeProvider = null, bool isRecording = false) : IBulletin
{
    private readonly Lock _gate = new();
    private readonly Dictionary<BulletinTopic, Bulletin> _retained = [];
    private readonly List<(BulletinTopic Topic, Channel<Bulletin> Notices)> _watchers = [];
    private readonly List<Bulletin> _posted = [];

    /// <summary>Everything posted so far, in order; empty unless recording.</summary>
    public IReadOnlyList<Bulletin> Posted
    {
        get
        {
            lock (_gate)
            {
                return [.. _posted];
            }
        }
    }

    /// <inheritdoc/>
    public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken)
    {
        topic.RequirePostable(json);
        var notice = new Bulletin(topic, json.ToArray());
        lock (_gate)
        {
            if (topic.IsRetained)
            {
                _retained[topic] = notice;
            }

            Publish(notice);
        }

        return Task.CompletedTask;
    }

    /// <summary>Posts an agent's connection status, as a transport would.</summary>
    public void Alive(AgentId agent, AliveNote note)
    {
        var topic = BulletinTopic.OfFleet(agent, BulletinKind.Alive);
        lock (_gate)
        {
            Publish(_retained[topic] = new Bulletin(topic, JsonSerializer.SerializeToUtf8Bytes(note, PresenceJson.Default.AliveNote)));
        }
    }

    /// <inheritdoc/>
    public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (_retained.Remove(topic))
            {
                Publish(new Bulletin(topic, default));
            }
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public async IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var notices = Queues.DropOldest<Bulletin>(topic.MaxWaiting, "notices");
        lock (_gate)
        {
            foreach (var notice in _retained.Values.Where(notice => topic.Covers(notice.Topic)))
            {
                notices.Writer.TryWrite(notice);
            }

            _watchers.Add((topic, notices));
        }

        try
        {
            await foreach (var notice in notices.Reader.ReadAllAsync(cancellationToken))
            {
                yield return notice;
            }
        }
        finally
        {
            lock (_gate)
            {
                _watchers.RemoveAll(watcher => watcher.Notices == notices);
            }
        }
    }

    /// <inheritdoc/>
    public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
        this.FirstAsync(topic, bound, timeProvider ?? TimeProvider.System, cancellationToken);

    private void Publish(Bulletin notice)
    {
        if (isRecording)
        {
            _posted.Add(notice);
        }

        foreach (var (topic, notices) in _watchers)
        {
            if (topic.Covers(notice.Topic))
            {
                notices.Writer.TryWrite(notice);
            }
        }
    }
}
