using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a site says of itself on the metadata channel: its record when it has changed, to whoever joins, and on demand; and that its stream is over.</summary>
internal sealed class Announcements(IChannel metadata, ISite site, Outbox outbox, RecordPublisher publisher)
{
    private readonly HashSet<(WorkerId Worker, long Incarnation)> _heard = [];
    private bool _isHeldBack;

    /// <summary>True once the site's stream is over.</summary>
    public bool IsDone { get; private set; }

    /// <summary>Tells everybody, where there is something to tell.</summary>
    public void Announce()
    {
        _isHeldBack = publisher.IsPausing;
        if (_isHeldBack || site.Record() is not { } record || !publisher.IsDue(record))
        {
            return;
        }

        // A worker that arrives after the stream's end must still be greeted, because the greeting reports that end.
        _heard.UnionWith(IsDone ? [] : metadata.Peers.Select(static peer => (peer.Worker, peer.Incarnation)));
        outbox.SendToAll(metadata, MessageKind.Record, RecordMessage.Write(record), isLast: false);
    }

    /// <summary>Sends a record that had to wait for the end of the pause, also if no further batch comes.</summary>
    public void CatchUp()
    {
        if (_isHeldBack)
        {
            Announce();
        }
    }

    /// <summary>Tells who has just come. A record says the same to everybody; a new run of a worker has heard none.</summary>
    public void Greet(Peer peer)
    {
        if (!_heard.Add((peer.Worker, peer.Incarnation)))
        {
            return;
        }

        Tell(peer.Worker);
        if (IsDone)
        {
            outbox.Send(metadata, peer.Worker, MessageKind.Done, ReadOnlyMemory<byte>.Empty);
        }
    }

    /// <summary>Tells one worker what is known now, as of a batch.</summary>
    public void Tell(WorkerId to, long batch = -1) =>
        outbox.Send(metadata, to, MessageKind.Record, RecordMessage.Write(site.Record()), batch);

    /// <summary>A worker has gone: should it come back, it has heard nothing.</summary>
    public void Forget(WorkerId worker) => _heard.RemoveWhere(run => run.Worker == worker);

    /// <summary>The stream is over.</summary>
    public void Done()
    {
        IsDone = true;
        outbox.SendToAll(metadata, MessageKind.Done, ReadOnlyMemory<byte>.Empty, isLast: true);
    }
}
