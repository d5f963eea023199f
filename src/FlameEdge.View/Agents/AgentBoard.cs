using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Operating;
using FlameEdge.View.Serving;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Agents;

/// <summary>Holds the newest messages of every agent, and its log lines since this program started.</summary>
internal sealed class AgentBoard(FlameEdgeClient client, TimeProvider time) : BackgroundService
{
    /// <summary>The maximum number of agents on the page.</summary>
    public const int MaxAgents = 5000;

    private static readonly BulletinTopic[] s_topics =
    [
        .. FleetReading.Topics,
        BulletinTopic.AnyOfFleet(BulletinKind.Event),
        BulletinTopic.AnyJob(BulletinKind.Event),
    ];

    private readonly ConcurrentDictionary<string, AgentNotices> _senders = new(StringComparer.Ordinal);
    private long _version;

    /// <summary>A counter that increases with each change.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>All agents by name.</summary>
    public IEnumerable<KeyValuePair<string, AgentNotices>> Agents => _senders.Where(static sender => sender.Value.Birth is not null);

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Following.RunAsync(FollowAsync, time, stoppingToken);

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        await foreach (var notice in client.WatchNoticesAsync(s_topics, cancellationToken))
        {
            if (notice.Topic.Agent is { } sender)
            {
                Take(sender.Value, notice);
            }
        }
    }

    private void Take(string name, Bulletin notice)
    {
        var known = _senders.GetValueOrDefault(name);
        var changed = (known ?? new(name)).With(notice, time.GetUtcNow());
        if (ReferenceEquals(changed, known) || (known is null && _senders.Count >= MaxAgents))
        {
            return;
        }

        if (changed is { Birth: null, State: null, Alive: null })
        {
            _senders.TryRemove(name, out _);
        }
        else
        {
            _senders[name] = changed;
        }

        Interlocked.Increment(ref _version);
    }
}
