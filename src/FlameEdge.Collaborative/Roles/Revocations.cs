using FlameEdge.Channels;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Revokes a model's knowledge at this site, and notifies the sites that may have received it. A site accepts a revocation from the site
/// that gave it the knowledge.
/// </summary>
/// <param name="site">The local site.</param>
/// <param name="events">Reports each revocation.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="packets">The channel to all other sites.</param>
/// <param name="keep">Saves the site's state. It runs before other sites are notified, so that a restart cannot undo a revocation.</param>
internal sealed class Revocations(ISite site, SiteEvents events, SiteSender outbox, IChannel packets, Func<CancellationToken, Task> keep)
{
    /// <summary>Revokes a model and notifies all sites. Does nothing if the model is already revoked.</summary>
    public async Task RevokeAsync(ulong source, string by, long batch, CancellationToken cancellationToken)
    {
        if (site.Revoked.Contains(source))
        {
            return;
        }

        site.Revoke(source);
        await keep(cancellationToken);
        events.Revoked(batch, source, by);
        foreach (var peer in packets.Peers)
        {
            TakeBack(peer.Worker, source);
        }
    }

    /// <summary>
    /// Handles a revocation from a site that gave this one the knowledge. It is passed on, so that every receiver gets it from its own
    /// helper.
    /// </summary>
    /// <exception cref="PayloadException">The message is not a revocation.</exception>
    public async Task ReceiveAsync(WorkerId giver, ReadOnlyMemory<byte> head, long batch, CancellationToken cancellationToken)
    {
        var source = Source(head.Span);
        if (site.Descends(source, giver.Value))
        {
            await RevokeAsync(source, giver.Value, batch, cancellationToken);
        }
    }

    /// <summary>Sends all revocations to a site that has joined.</summary>
    public void Greet(WorkerId worker)
    {
        foreach (var source in site.Revoked)
        {
            TakeBack(worker, source);
        }
    }

    private void TakeBack(WorkerId from, ulong source) =>
        outbox.Send(packets, from, MessageKind.Revoke, new WireWriter().Long(source).Bytes);

    private static ulong Source(ReadOnlySpan<byte> head)
    {
        var reader = new WireReader(head, "revocation");
        var source = reader.Long();
        reader.End();
        return source;
    }
}
