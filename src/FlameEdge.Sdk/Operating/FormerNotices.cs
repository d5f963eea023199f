using System.Runtime.ExceptionServices;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using FlameEdge.Watching;

namespace FlameEdge.Operating;

/// <summary>What a retired device has left at the broker: life sign, presence, notices of jobs, live data and announcements.</summary>
internal static class FormerNotices
{
    // Retained messages come in one go after a subscription; silence of this length is their end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromSeconds(1);

    // A device has a few for each job; the rest is cleared when it is retired again.
    private const int Most = 10_000;

    // An agent has 32 monitors at most, and each may just have changed its prefix.
    private const int MostPrefixes = 64;

    /// <summary>Takes all of it down.</summary>
    /// <param name="session">A connection of a controller.</param>
    /// <param name="prefix">The first level of every topic.</param>
    /// <param name="agent">The device.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public static async Task TakeDownAsync(MqttSession session, string prefix, AgentId agent, CancellationToken cancellationToken)
    {
        string[] filters = [$"{prefix}/fleet/{agent}/+", $"{prefix}/here/+/+/+/{agent}/+", $"{prefix}/job/+/{agent}/+"];
        var notices = await FindAsync(session, filters, static _ => true, cancellationToken);

        // Some brokers send nothing retained for a wildcard, so topics that are known are named.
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
            // Rights that were made out before there were monitors do not cover this, and then there is nothing.
            return;
        }

        // Announcements first: Home Assistant's templates fail on an empty state.
        var refusal = await ClearAnnouncementsAsync(session, agent, list, cancellationToken);

        // The list names the prefixes for the next try.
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
        var prefixes = listed.Where(static one => one is not null && DiscoveryPrefix.Problem(one) is null).Take(MostPrefixes);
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
                if (message.IsRetained && found.Count < Most && isWanted(message) && found.Add(message.Topic))
                {
                    silence.Restart(s_quiet);
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // That was all.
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
