using FlameEdge.Channels;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Answers other sites' requests for knowledge, at most sixty a minute for each site.</summary>
/// <param name="context">The job and the worker.</param>
/// <param name="site">The site that helps.</param>
/// <param name="events">Reports each answer.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="packets">The channel to the asking sites.</param>
/// <param name="comeTo">Learns up to a batch, in lockstep.</param>
/// <param name="offers">Stored packets that replace the site's own answers; null for none.</param>
internal sealed class KnowledgeResponder(
    RoleContext context,
    ISite site,
    SiteEvents events,
    SiteSender outbox,
    IChannel packets,
    Func<long, CancellationToken, Task> comeTo,
    StoredOffers? offers
)
{
    private const int PullsPerMinute = 60;
    private readonly PullLimit _limit = new(context.Time, PullsPerMinute);

    /// <summary>Answers a request. The packet is empty if the site knows too little, or is asked too often.</summary>
    /// <param name="target">The asking site.</param>
    /// <param name="request">The requested classes or model.</param>
    /// <param name="batch">The asking site's batch number.</param>
    /// <param name="here">Returns this site's batch number, for its events.</param>
    public async Task HelpAsync(WorkerId target, KnowledgeRequest request, long batch, Func<long> here, CancellationToken cancellationToken)
    {
        byte[]? packet = null;
        if (_limit.Take(target))
        {
            if (context.Job.Canoe.Lockstep is not null)
            {
                await comeTo(batch, cancellationToken);
            }

            packet = await context.Compute.RunAsync(
                1,
                () => offers is null ? site.Help(request) : offers.Next(request, site.Help),
                cancellationToken
            );
            CrashPoint.Reach("packet-cut");
        }

        outbox.Send(packets, target, MessageKind.Packet, new WireWriter().Int(request.Number).Bytes, batch, packet);
        var content = packet is null ? null : SiteEvents.Hex(PacketWriter.ContentHash(packet));
        events.Sent(here(), request.Number, target.Value, packet?.Length ?? 0, content, site is SharedSite live && live.IsRelative(packet));
    }
}
