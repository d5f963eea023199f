using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// Finds the senders that are online only in the broker's store, as after a power cut. Every agent posts metrics at least every 10 s,
/// also on a metered line and without monitors.
/// </summary>
/// <param name="facts">What the readers hold.</param>
/// <param name="topics">The fleet's topics.</param>
/// <param name="listenAsync">Listens on a separate connection, because a person's login may read neither metrics nor births.</param>
/// <param name="read">Removes the signature of a message.</param>
internal sealed class SilenceCheck(
    HeldFacts facts,
    TopicScheme topics,
    Func<IReadOnlyList<string>, Action<TopicMessage>, Func<CancellationToken, Task>, CancellationToken, Task> listenAsync,
    Func<BulletinTopic, byte[], Bulletin> read,
    TimeProvider time
)
{
    // A short command has ended by then, and opens no further connection.
    private static readonly TimeSpan s_firstAfter = TimeSpan.FromSeconds(5);

    // Enough for two metrics of each agent.
    private static readonly TimeSpan s_listen = TimeSpan.FromSeconds(25);
    private static readonly TimeSpan s_birthsBehind = TimeSpan.FromSeconds(2);

    // A running controller posts the last will of a silent agent before the second check ends.
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(5);

    private HashSet<AgentId> _silent = [];

    /// <summary>Checks whenever stored heartbeats have come, until cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        await facts.Stored.WaitAsync(stopping);
        while (true)
        {
            await Task.Delay(s_firstAfter, time, stopping);
            _silent = [];
            var pause = s_firstPause;
            await CheckAsync(stopping);

            // A slow line may have hidden metrics or births, so the check is repeated.
            while (!await facts.Stored.WaitAsync(pause, time, stopping))
            {
                if (pause < s_longestPause || _silent.Count > 0)
                {
                    await CheckAsync(stopping);
                }

                pause = pause * 2 < s_longestPause ? pause * 2 : s_longestPause;
            }
        }
    }

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        var connection = facts.Connection;
        if (facts.Unheard().Count > 0 && !await ListenToMetricsAsync(cancellationToken))
        {
            return;
        }

        var unheard = facts.Unheard();
        _silent.IntersectWith(unheard);
        var isWillOverdue = _silent.Count > 0;
        var births = await ReadBirthsAsync([.. unheard.Except(_silent)], cancellationToken);
        _silent.UnionWith(births.Where(static birth => !birth.IsController).Select(static birth => birth.Name));

        // A controller repeats nothing. But it would have posted the will.
        facts.Suspect(isWillOverdue ? _silent.Union(births.Select(static birth => birth.Name)) : _silent, connection);
    }

    // Returns false if the broker did not let the tool listen for the whole time.
    private async Task<bool> ListenToMetricsAsync(CancellationToken cancellationToken)
    {
        var isComplete = false;
        await listenAsync([topics.Notice(BulletinTopic.AnyOfFleet(BulletinKind.Metrics))], Take, WaitAsync, cancellationToken);
        return isComplete;

        void Take(TopicMessage message)
        {
            if (!message.IsRetained && topics.Read(message.Topic) is NoticeTopic { Topic.Agent: { } agent })
            {
                facts.TakeMetrics(agent);
            }
        }

        async Task WaitAsync(CancellationToken token)
        {
            await Task.Delay(s_listen, time, token);
            isComplete = true;
        }
    }

    // A birth shows that the sender is no tool, and that this login may read its metrics. Some brokers send births only by name.
    private async Task<List<(AgentId Name, bool IsController)>> ReadBirthsAsync(List<AgentId> names, CancellationToken cancellationToken)
    {
        var found = new ConcurrentDictionary<AgentId, bool>();
        if (names.Count > 0)
        {
            var filters = names.ConvertAll(name => topics.Notice(BulletinTopic.OfFleet(name, BulletinKind.Birth)));
            await listenAsync(filters, Take, token => Task.Delay(s_birthsBehind, time, token), cancellationToken);
        }

        return [.. found.Select(static birth => (birth.Key, birth.Value))];

        void Take(TopicMessage message)
        {
            if (
                message is { IsRetained: true, Payload.Length: > 0 }
                && topics.Read(message.Topic) is NoticeTopic { Topic.Agent: { } name } birth
            )
            {
                var json = read(birth.Topic, message.Payload.ToArray()).Json;
                found[name] = FleetJson.Read(json.Span, FleetJson.Default.ControllerBirth) is not null;
            }
        }
    }
}
