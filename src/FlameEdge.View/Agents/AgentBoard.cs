using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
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
    private HashSet<string> _drained = [];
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
            if (notice.Topic.Kind == BulletinKind.Config)
            {
                TakeDrained([.. FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerConfig)?.Draining ?? []]);
            }
            else if (
                notice.Topic.Kind == BulletinKind.Event
                && FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing) is { } page
            )
            {
                TakeListing(page);
            }
            else if (notice.Topic.Agent is { } sender)
            {
                Change(sender.Value, known => known.With(notice, time.GetUtcNow()));
            }
        }
    }

    private void TakeListing(FleetListing page)
    {
        TakeDrained([.. _drained.Except(page.Agents), .. page.Drained ?? []]);
        foreach (var name in page.Lost?.OfType<string>().Where(_senders.ContainsKey) ?? [])
        {
            Change(name, static known => known.IsListedAsLost ? known : known with { IsListedAsLost = true });
        }
    }

    private void TakeDrained(HashSet<string> drained)
    {
        var changed = drained.Union(_drained).Except(drained.Intersect(_drained)).OfType<string>().Where(_senders.ContainsKey).ToList();
        _drained = [.. drained.Take(MaxAgents)];
        changed.ForEach(name => Change(name, known => known with { IsDrained = drained.Contains(name) }));
    }

    private void Change(string name, Func<AgentNotices, AgentNotices> change)
    {
        var known = _senders.GetValueOrDefault(name);
        var changed = change(known ?? new(name) { IsDrained = _drained.Contains(name) });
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
