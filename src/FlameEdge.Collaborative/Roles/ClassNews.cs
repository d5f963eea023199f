using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Exchanges the names of classes that people add or correct in a live job. Records and packets have only hashes.</summary>
/// <param name="classes">The site's classes.</param>
/// <param name="events">Reports each class that comes from a neighbour.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="packets">The channel to all other sites.</param>
internal sealed class ClassNews(LiveClasses classes, SiteEvents events, SiteSender outbox, IChannel packets)
{
    private IReadOnlyList<string> _sent = [];
    private (ClassChanges Changes, uint Count) _corrected;

    /// <summary>Sends the corrections and the added classes to all sites, if any is new.</summary>
    public void Spread()
    {
        var added = classes.Added;
        var corrected = (classes.Corrections.Changes, classes.Corrections.Count);
        if (added.SequenceEqual(_sent) && corrected == _corrected)
        {
            return;
        }

        _sent = added;
        _corrected = corrected;
        foreach (var peer in packets.Peers)
        {
            Greet(peer.Worker);
        }
    }

    /// <summary>Sends them to one site.</summary>
    public void Greet(WorkerId worker)
    {
        if (classes.Corrections is { Count: > 0 } or { Changes.All.Count: > 0 })
        {
            outbox.Send(packets, worker, MessageKind.Corrections, default, body: CorrectionsMessage.Write(classes.Corrections));
        }

        if (classes.Added is { Count: > 0 } names)
        {
            outbox.Send(packets, worker, MessageKind.Classes, ClassesMessage.Write(names));
        }
    }

    /// <summary>Adds the classes that a neighbour has sent.</summary>
    /// <exception cref="PayloadException">The message is not a list of classes.</exception>
    public void Receive(WorkerId sender, ReadOnlySpan<byte> head, long batch)
    {
        if (classes.Add(ClassesMessage.Read(head)) is { Count: > 0 } added)
        {
            events.Added(batch, sender.Value, added);
        }
    }
}
