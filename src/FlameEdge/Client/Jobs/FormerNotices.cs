using System.Runtime.ExceptionServices;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Jobs;

/// <summary>Clears the retained messages of a retired agent: alive message, presence, job messages, live data and announcements.</summary>
internal static class FormerNotices
{
    // Retained messages arrive in one burst after a subscription. A pause of this length marks the end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromSeconds(1);

    // An agent has only a few topics for each job. Topics above this limit are cleared when the agent is retired again.
    private const int MaxTopics = 10_000;

    // An agent has 32 monitors at most, and each may just have changed its prefix.
    private const int MaxPrefixes = 64;

    /// <summary>Clears all retained messages of the agent but its configuration, which the controller must store first.</summary>
    /// <param name="session">A connection of a controller.</param>
    /// <param name="prefix">The first level of every topic.</param>
    /// <param name="agent">The retired agent.</param>
    public static async Task TakeDownAsync(MqttSession session, string prefix, AgentId agent, CancellationToken cancellationToken)
    {
        string[] filters = [$"{prefix}/fleet/{agent}/+", $"{prefix}/here/+/+/+/{agent}/+", $"{prefix}/job/+/{agent}/+"];
        var config = session.Topics.Notice(BulletinTopic.OfFleet(agent, BulletinKind.Config));
        var notices = await FindAsync(session, filters, message => message.Topic != config, cancellationToken);

        // Some brokers send no retained messages for a wildcard, so known topics are cleared by name.
        await ClearAsync(session, notices.Union([session.Topics.Alive(agent)]), cancellationToken);
        var listTopic = session.Topics.Live(new(agent, string.Empty, string.Empty, LiveKind.Devices));
        ReadOnlyMemory<byte> list = default;
        HashSet<string> live;
        try
        {
            live = await FindAsync(session, [listTopic, $"{prefix}/live/{agent}/#"], NoteList, cancellationToken);
        }
        catch (ChannelException)
        {
            // Older access rules of a broker do not cover the topics of monitors. In that case there is nothing to clear.
            return;
        }

        // Clears the announcements first, because Home Assistant's templates fail on an empty state.
        var refusal = await ClearAnnouncementsAsync(session, agent, list, cancellationToken);

        // If the broker has refused, the device list stays, because the next attempt needs its discovery prefixes.
        await ClearAsync(session, live.Where(topic => refusal is null || topic != listTopic), cancellationToken);
        if (refusal is not null)
        {
            ExceptionDispatchInfo.Throw(refusal);
        }

        bool NoteList(TopicMessage message)
        {
            if (message.Topic == listTopic)
            {
                list = message.Payload;
            }

            return true;
        }
    }

    // Returns the broker's last refusal, or null.
    private static async Task<ChannelException?> ClearAnnouncementsAsync(
        MqttSession session,
        AgentId agent,
        ReadOnlyMemory<byte> list,
        CancellationToken cancellationToken
    )
    {
        var listed = Posted<LiveDeviceList>.Read(list, LiveJson.Default.LiveDeviceList)?.Value.Discovery ?? [];
        var prefixes = listed.Where(static one => one is not null && DiscoveryPrefix.Problem(one) is null).Take(MaxPrefixes);
        var aliveTopic = Encoding.UTF8.GetBytes($"\"{session.Topics.Alive(agent)}\"");
        ChannelException? refusal = null;
        foreach (var discovery in prefixes.Union([LiveTopic.DefaultDiscoveryPrefix]))
        {
            try
            {
                var found = await FindAsync(session, [TopicScheme.AnyDiscovery(discovery, agent)], IsOwn, cancellationToken);
                await ClearAsync(session, found, cancellationToken);
            }
            catch (ChannelException exception)
            {
                refusal = exception;
            }
        }

        return refusal;

        // An agent of the same name in a fleet with another prefix announces its devices on the same topics.
        bool IsOwn(TopicMessage message) => message.Payload.Span.IndexOf(aliveTopic) >= 0;
    }

    private static async Task<HashSet<string>> FindAsync(
        MqttSession session,
        IReadOnlyList<string> filters,
        Func<TopicMessage, bool> isWanted,
        CancellationToken cancellationToken
    )
    {
        var found = new HashSet<string>(StringComparer.Ordinal);
        using var silence = new Deadline(s_quiet, TimeProvider.System, cancellationToken);
        try
        {
            await foreach (var message in session.Own.WatchAsync(filters, silence.Token))
            {
                if (message.IsRetained && found.Count < MaxTopics && isWanted(message) && found.Add(message.Topic))
                {
                    silence.Restart(s_quiet);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // No more retained messages have arrived.
        }

        return found;
    }

    private static async Task ClearAsync(MqttSession session, IEnumerable<string> topics, CancellationToken cancellationToken)
    {
        foreach (var topic in topics)
        {
            await session.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, cancellationToken);
        }
    }
}
