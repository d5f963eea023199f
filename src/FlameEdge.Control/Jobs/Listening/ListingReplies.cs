using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>Answers requests for the names of all agents and jobs. Requests that arrive together get one answer.</summary>
internal sealed class ListingReplies(ControllerParts parts)
{
    // Limits the rate of replies, because the listing of a large fleet takes many messages and any client may ask for it.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(200);
    private TimeSpan _repliedAt = -s_pause;
    private bool _isAsked;

    /// <summary>Posts the listing.</summary>
    /// <param name="retired">The answer that the first page carries; null for none.</param>
    public static void Post(ControllerParts parts, TimeSpan now, RetiredConfig? retired)
    {
        var core = parts.Core;
        var agents = core.Fleet.Agents.Where(agent => agent.Birth is not null).Select(agent => agent.Name).Union(core.Roster.Drained);
        foreach (var (index, page) in FleetListing.Pages(agents, core.Lives.Keys, name => core.Fleet.Find(name)?.LostSince <= now).Index())
        {
            var drained = page.Agents.Where(core.Roster.Drained.Contains).ToList();
            var whole = page with { Drained = drained.Count > 0 ? drained : null, Retired = index == 0 ? retired : null };
            parts.Outbox.Post(parts.OwnTopic(BulletinKind.Event), FleetJson.Write(whole, FleetJson.Default.FleetListing));
        }
    }

    /// <summary>Handles an event, which may be a request for the listing.</summary>
    public void Take(ReadOnlySpan<byte> json)
    {
        var question = FleetJson.Read(json, FleetJson.Default.FleetQuestion);
        _isAsked |= question is { Ask: "listing" };
        if (question is { Ask: RetiredConfig.Question, Agent: { } agent } && SafeName.IsSafe(agent))
        {
            parts.Core.Roster.Ask(agent);
        }
    }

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
        Post(parts, now, retired: null);
    }
}
