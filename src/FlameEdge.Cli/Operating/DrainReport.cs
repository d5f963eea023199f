using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Operating;

/// <summary>Reports the work that a drained agent still has.</summary>
internal static class DrainReport
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    /// <summary>Waits briefly until the agent has no work, and returns a line about what is left.</summary>
    public static async Task<string> WaitAsync(OperatorSession session, string agent, CancellationToken cancellationToken)
    {
        AgentState? state = null;
        using var deadline = new Deadline(s_timeout, TimeProvider.System, cancellationToken);
        try
        {
            await foreach (
                var notice in session.Bulletin.WatchAsync(BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.State), deadline.Token)
            )
            {
                state = FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState) ?? state;
                if (state is { Work.Count: 0, WorkCount: null })
                {
                    return $"{agent} has no work left";
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The agent still has work.
        }

        return state is null
            ? $"{agent} does not report whether it has work left"
            : $"{agent} still has {ShortList.Of(state.Work.Select(work => $"{work.Worker} of {work.Job}"))}: "
                + "a trainer ends its round first, and workers that must run on this agent stay there";
    }
}
