using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Agent;

/// <summary>Publishes notices that the agent can do without.</summary>
internal static class BulletinPosting
{
    /// <summary>
    /// Publishes within a time limit. It does not fail if the broker is offline or refuses the message; the connection logs both.
    /// </summary>
    public static async Task TryPostAsync(
        this FleetAgentSetup setup,
        BulletinTopic topic,
        byte[] json,
        TimeSpan limit,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await Deadline.TryAsync(limit, setup.Time, token => setup.Bulletin.PostAsync(topic, json, token), cancellationToken);
        }
        catch (ChannelException)
        {
            // The connection repeats a retained notice after a reconnect. Any other would be out of date by then.
        }
    }
}
