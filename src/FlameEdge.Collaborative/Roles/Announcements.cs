using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Sends a site's record on the metadata channel: after a change, to each new peer, and on request. It also announces the end of the site's
/// stream.
/// </summary>
internal sealed class Announcements(IChannel metadata, ISite site, SiteSender outbox, RecordPublisher publisher)
{
    private readonly HashSet<(WorkerId Worker, long Incarnation)> _informed = [];
    private bool _isHeldBack;
    private bool _isFinal;
    private long? _waitsAt;

    /// <summary>True once the site's stream is over.</summary>
    public bool IsDone { get; private set; }

    /// <summary>Returns the rules by which a site of this job sends its records.</summary>
    public static RecordPublisher PublisherOf(RoleContext context)
    {
        var rules = CanoeTerms.DirectoryOf(context.Job.Canoe);
        return new(context.Time)
        {
            Rules = rules,
            CountedUpTo = context.Job.Canoe.IsLive ? Math.Max(RelativeHelp.MaxRows, rules.LeastCount) : 0,
            Pause = ManySites.Has(context.Plan, context.Worker) ? ManySites.RecordPause : TimeSpan.Zero,
        };
    }

    /// <summary>Sends the record to all peers, if it is due.</summary>
    public void Announce()
    {
        _isHeldBack = publisher.IsPausing;
        if (_isHeldBack || site.Record() is not { } record || !publisher.IsDue(record))
        {
            return;
        }

        // A worker that arrives after the stream's end must still be greeted, because the greeting reports that end.
        _informed.UnionWith(IsDone ? [] : metadata.Peers.Select(static peer => (peer.Worker, peer.Incarnation)));
        outbox.SendToAll(metadata, MessageKind.Record, RecordMessage.Write(record), isLast: false);
    }

    /// <summary>Announces the batch at which a site that ranks helpers itself waits for one; null once it goes on.</summary>
    /// <remarks>Without this, two sites could wait for each other.</remarks>
    public void AnnounceWait(long? batch)
    {
        if (batch != _waitsAt)
        {
            _waitsAt = batch;
            foreach (var peer in metadata.Peers)
            {
                SendWait(peer.Worker);
            }
        }
    }

    /// <summary>Sends a record that was delayed by the pause, even if no further batch arrives.</summary>
    public void CatchUp()
    {
        if (_isHeldBack)
        {
            Announce();
        }
    }

    /// <summary>Sends the record to a peer that has joined, unless this run of the peer already has it.</summary>
    public void Greet(Peer peer)
    {
        if (_waitsAt is not null)
        {
            SendWait(peer.Worker);
        }

        if (!_informed.Add((peer.Worker, peer.Incarnation)))
        {
            return;
        }

        SendRecord(peer.Worker);
        if (IsDone)
        {
            outbox.Send(metadata, peer.Worker, MessageKind.Done, ReadOnlyMemory<byte>.Empty);
        }
    }

    /// <summary>Sends the current record to one worker, for the given batch.</summary>
    public void SendRecord(WorkerId to, long batch = -1) => outbox.Send(metadata, to, MessageKind.Record, CurrentRecord(), batch);

    /// <summary>Forgets a worker that has left, so that it gets the record again if it returns.</summary>
    public void Forget(WorkerId worker) => _informed.RemoveWhere(run => run.Worker == worker);

    /// <summary>Sends the record of the last batch, for the sites that borrow ahead.</summary>
    public void AnnounceFinal()
    {
        _isFinal = true;
        _isHeldBack = false;
        outbox.SendToAll(metadata, MessageKind.Record, CurrentRecord(), isLast: true);
    }

    /// <summary>Announces the end of the stream.</summary>
    public void Done()
    {
        IsDone = true;
        outbox.SendToAll(metadata, MessageKind.Done, ReadOnlyMemory<byte>.Empty, isLast: true);
    }

    private byte[] CurrentRecord() => RecordMessage.Write(site.Record() with { IsFinal = _isFinal });

    private void SendWait(WorkerId to) => outbox.Send(metadata, to, MessageKind.Request, ReadOnlyMemory<byte>.Empty, _waitsAt ?? -1);
}
