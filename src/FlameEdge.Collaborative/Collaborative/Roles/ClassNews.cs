using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Exchanges the names of classes that people add while a live job runs. Records and packets have only their hashes.</summary>
/// <param name="classes">The site's classes.</param>
/// <param name="events">Reports each class that comes from a neighbour.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="packets">The channel to all other sites.</param>
internal sealed class ClassNews(LiveClasses classes, SiteEvents events, SiteSender outbox, IChannel packets)
{
    private int _sentCount;

    /// <summary>Sends the added classes to all sites, if there is a new one.</summary>
    public void Spread()
    {
        var count = classes.Added.Count;
        if (count == _sentCount)
        {
            return;
        }

        _sentCount = count;
        foreach (var peer in packets.Peers)
        {
            Greet(peer.Worker);
        }
    }

    /// <summary>Sends the added classes to one site.</summary>
    public void Greet(WorkerId worker)
    {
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
