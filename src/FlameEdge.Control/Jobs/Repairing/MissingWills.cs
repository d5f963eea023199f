using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Posts the last will of a lost agent that the broker still shows as online, as it does behind a bridge.</summary>
internal static class MissingWills
{
    // With the agent's own session, readers would refuse its return on the same connection.
    private static readonly AliveNote s_will = new("silent", 1, AliveNote.Lost);

    /// <summary>Posts the wills that are due after a review.</summary>
    public static void Post(ControllerCore core, AgentTopicPosts posts, TimeSpan now, Effects effects)
    {
        foreach (var agent in core.Fleet.Agents.Where(agent => LacksWill(agent) && core.MayWork(agent.Name)))
        {
            // After a life sign, the agent has time to send its metrics.
            var pace = agent.Lag.Wills ??= new(now);
            var silent = agent.Lag.ShownAt + FleetView.LongestSilence;
            if (now >= silent && now >= pace.Next)
            {
                pace.NoteRepeat(now);
                posts.Add(new(agent.Name), SignOf(agent, s_will));
            }

            effects.Due((silent > pace.Next ? silent : pace.Next) - now);
        }
    }

    /// <summary>Restores the life sign that such a will has replaced. A bridge may hide the will from the agent.</summary>
    public static void TakeBack(SeenAgent agent, AgentTopicPosts posts)
    {
        if (agent is { IsUp: true, Alive: { State: AliveNote.Online } sign, Lag.Doubted: null } && agent.Lag.Shown == s_will)
        {
            posts.Add(new(agent.Name), SignOf(agent, sign));
        }
    }

    private static bool LacksWill(SeenAgent agent) =>
        agent
            is { IsUp: false, Birth: not null, Lag.Shown.State: AliveNote.Online }
                and ({ IsSilent: true } or { Alive.State: AliveNote.Lost });

    private static Bulletin SignOf(SeenAgent agent, AliveNote note) =>
        new(
            BulletinTopic.OfFleet(new(agent.Name), BulletinKind.Alive),
            JsonSerializer.SerializeToUtf8Bytes(note, PresenceJson.Default.AliveNote)
        );
}
