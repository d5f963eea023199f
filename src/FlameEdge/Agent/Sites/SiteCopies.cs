using FlameEdge.Channels;
using FlameEdge.Files;
using FlameEdge.Live;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Sites;

/// <summary>The retained messages that the site's broker should have, and those that wait for it. Thread-safe.</summary>
internal sealed class SiteCopies
{
    // Tools need the list of devices at a broker that sends no retained messages for wildcards.
    private static readonly LiveKind[] s_kinds = [LiveKind.Devices, LiveKind.Alarm, LiveKind.State];

    private readonly Lock _gate = new();
    private readonly WaitingPosts _waiting = new();

    // Null stands for a deletion that the broker has not confirmed.
    private readonly Dictionary<LiveTopic, byte[]?> _present = [];
    private readonly HashSet<LiveTopic> _refused = [];

    /// <summary>True while the broker has refused a message, and has not taken a later one on that topic.</summary>
    public bool HasRefused
    {
        get
        {
            lock (_gate)
            {
                return _refused.Count > 0;
            }
        }
    }

    /// <summary>True if the site gets the messages of this topic.</summary>
    public static bool IsCopied(LiveTopic topic) => s_kinds.Contains(topic.Kind);

    /// <summary>Returns the topics on which the site's broker may retain a copy.</summary>
    public static async Task<IReadOnlyList<LiveTopic>> FindAsync(SiteConnection site, CancellationToken cancellationToken)
    {
        var found = await site.FindRetainedAsync(s_kinds, cancellationToken);
        var listed =
            from list in found
            where list.Topic.Kind == LiveKind.Devices
            from device in LiveJson.Default.LiveDeviceList.TryRead(list.Payload.Span)?.Devices() ?? []
            from kind in new[] { LiveKind.Alarm, LiveKind.State }
            select new LiveTopic(site.Agent, device.Dataset, device.Level, kind);
        var hasWildcards = found.Any(static message => message.Topic.Kind == LiveKind.State);
        return [.. found.Select(static message => message.Topic).Union(hasWildcards ? [] : listed)];
    }

    /// <summary>Adds a message, or a deletion for null. Returns false if there is no room.</summary>
    /// <param name="connection">The only connection that may carry a message which is not retained.</param>
    public bool TryAdd(LiveTopic topic, byte[]? payload, int connection)
    {
        lock (_gate)
        {
            if (topic.IsRetained && (_present.Count < WaitingPosts.MaxRetained || _present.ContainsKey(topic)))
            {
                _present[topic] = payload;
            }

            return _waiting.TryAdd(topic, payload, connection);
        }
    }

    /// <summary>Queues a deletion for each of these topics that has no present message.</summary>
    public void ClearUnknown(IReadOnlyList<LiveTopic> found)
    {
        foreach (var topic in found)
        {
            lock (_gate)
            {
                if (!_present.ContainsKey(topic))
                {
                    TryAdd(topic, null, 0);
                }
            }
        }
    }

    /// <summary>Queues the refused messages again, or all the others.</summary>
    public void Repeat(bool refused)
    {
        lock (_gate)
        {
            foreach (var (topic, payload) in _present.Where(copy => _refused.Contains(copy.Key) == refused))
            {
                _waiting.TryAdd(topic, payload);
            }
        }
    }

    /// <inheritdoc cref="WaitingPosts.Take"/>
    public IReadOnlyList<WaitingPost> Take() => _waiting.Take();

    /// <summary>Records the broker's answer to a message.</summary>
    public void Settle(WaitingPost post, bool isRefused)
    {
        lock (_gate)
        {
            if (!_present.TryGetValue(post.Topic, out var present))
            {
                return;
            }

            _ = isRefused ? _refused.Add(post.Topic) : _refused.Remove(post.Topic);
            if (!isRefused && post.Payload is null && present is null)
            {
                _present.Remove(post.Topic);
            }
        }
    }
}
