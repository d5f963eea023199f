using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>Answers requests for the names of all agents and jobs. Requests that arrive together get one answer.</summary>
internal sealed class ListingReplies(ControllerParts parts)
{
    // Limits the rate of replies, because the listing of a large fleet takes many messages and any client may ask for it.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private TimeSpan _repliedAt = -s_pause;
    private bool _isAsked;

    /// <summary>Handles an event, which may be a request for the listing.</summary>
    public void Take(ReadOnlySpan<byte> json) => _isAsked |= FleetJson.Read(json, FleetJson.Default.FleetQuestion) is { Ask: "listing" };

    /// <summary>Replies if asked, or asks for another review after the pause.</summary>
    public void Reply(Effects effects)
    {
        if (!_isAsked)
        {
            return;
        }

        var now = parts.Inbox.Now.Own;
        if (now < _repliedAt + s_pause)
        {
            effects.Due(_repliedAt + s_pause - now);
            return;
        }

        _isAsked = false;
        _repliedAt = now;
        var core = parts.Core;
        var agents = core.Fleet.Agents.Where(agent => agent.Birth is not null).Select(agent => agent.Name).Union(core.Roster.Drained);
        foreach (var page in FleetListing.Pages(agents, core.Lives.Keys, name => core.Fleet.Find(name)?.LostSince <= now))
        {
            var drained = page.Agents.Where(core.Roster.Drained.Contains).ToList();
            var json = FleetJson.Write(page with { Drained = drained.Count > 0 ? drained : null }, FleetJson.Default.FleetListing);
            parts.Outbox.Post(parts.OwnTopic(BulletinKind.Event), json);
        }
    }
}
