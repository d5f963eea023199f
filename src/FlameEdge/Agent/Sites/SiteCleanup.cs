using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Sites;

/// <summary>Deletes an agent's copies at the site's broker after <c>sensorBroker.alarms</c> was switched off.</summary>
internal static class SiteCleanup
{
    private const int AtOnce = 32;

    /// <summary>Deletes the copies, and last the agent's sign of life. Returns the copies' topics. A refusal is only logged.</summary>
    public static async Task<IReadOnlyList<string>> ClearAsync(SiteConnection site, Action<string> log, CancellationToken cancellationToken)
    {
        string[] topics = [.. (await SiteCopies.FindAsync(site, cancellationToken)).Select(site.Topics.Live)];
        try
        {
            foreach (var some in topics.Chunk(AtOnce).Append([site.Topics.Alive(site.Agent)]))
            {
                await Task.WhenAll(some.Select(topic => site.Link.PublishAsync(topic, default, retain: true, cancellationToken)));
            }

            log($"sensorBroker.alarms is off, so the agent has deleted the {topics.Length} copies that it found at the sensors' broker");
        }
        catch (ChannelException error)
        {
            log($"old states and alarms may remain at the sensors' broker, so delete them there: {error.Message}");
        }

        return topics;
    }

    /// <summary>Publishes the originals again, because the deletions also reach a fleet's broker that is the same or bridged.</summary>
    /// <remarks>It runs until cancelled. A bridge may deliver the deletions much later; that of the sign of life comes last.</remarks>
    public static async Task RestoreAsync(MqttSession fleet, IReadOnlyList<string> topics, CancellationToken cancellationToken)
    {
        var isFirst = true;
        await foreach (var sign in fleet.Bulletin.WatchAsync(BulletinTopic.OfFleet(fleet.Agent, BulletinKind.Alive), cancellationToken))
        {
            foreach (var some in isFirst || sign.Json.IsEmpty ? topics.Chunk(AtOnce) : [])
            {
                await Task.WhenAll(some.Select(topic => fleet.PostAgainAsync(topic, cancellationToken)));
            }

            isFirst = false;
        }
    }
}
