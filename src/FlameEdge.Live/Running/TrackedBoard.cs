using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Live.Running;

/// <summary>A board that tracks the retained messages of the present monitors, and stale ones that may remain at the broker.</summary>
/// <remarks>Only one caller at a time may post retained messages or use its other members.</remarks>
/// <param name="board">The agent's board.</param>
internal sealed class TrackedBoard(ILiveBoard board, TimeProvider time) : ILiveBoard
{
    private readonly HashSet<LiveTopic> _posted = [];
    private readonly HashSet<LiveTopic> _left = [];
    private long _postedAt;

    /// <summary>When the last message was posted or cleared. Any thread may read it.</summary>
    public long PostedAt => Volatile.Read(ref _postedAt);

    /// <summary>The present or last discovery prefix of each dataset.</summary>
    public Dictionary<string, string> DiscoveryPrefixes { get; } = new(StringComparer.Ordinal);

    /// <summary>The retained messages of the present monitors.</summary>
    public IReadOnlySet<LiveTopic> Posted => _posted;

    /// <summary>True after a device was added, removed or announced.</summary>
    public bool HasNews { get; set; }

    /// <summary>True while messages may be at the broker that are not among <see cref="Posted"/>.</summary>
    public bool HasLeftovers => _left.Count > 0;

    /// <summary>The prefixes of all announcements that may be at the broker.</summary>
    public IEnumerable<string> AnnouncedPrefixes =>
        _posted
            .Concat(_left)
            .Where(static topic => topic.Kind == LiveKind.Discovery)
            .Select(static topic => topic.DiscoveryPrefix)
            .Distinct();

    /// <summary>Records messages that may be at the broker. They count as stale unless a monitor publishes or clears them.</summary>
    public void Suspect(IEnumerable<LiveTopic> topics) => _left.UnionWith(topics.Where(topic => !_posted.Contains(topic)));

    /// <summary>
    /// Records that the monitor of a dataset has ended. Its messages count as stale, unless the next monitor publishes them.
    /// </summary>
    public void Disown(string dataset)
    {
        _left.UnionWith(_posted.Where(topic => topic.Dataset == dataset));
        _posted.ExceptWith(_left);
        HasNews = true;
    }

    /// <summary>The topics of stale messages. Announcements come first, because their templates fail on an empty state.</summary>
    public IReadOnlyList<LiveTopic> Leftovers() => [.. _left.OrderBy(static topic => topic.Kind != LiveKind.Discovery)];

    /// <summary>Records that a stale message was deleted from the broker.</summary>
    public void NoteCleared(LiveTopic topic) => _left.Remove(topic);

    /// <summary>The topic with the prefix of its dataset, if it is an announcement.</summary>
    public LiveTopic Place(LiveTopic topic) =>
        topic.Kind == LiveKind.Discovery && DiscoveryPrefixes.TryGetValue(topic.Dataset, out var prefix)
            ? topic with
            {
                DiscoveryPrefix = prefix,
            }
            : topic;

    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        Volatile.Write(ref _postedAt, time.GetTimestamp());
        topic = Place(topic);
        if (topic.IsRetained)
        {
            _left.Remove(topic);
            HasNews |= (_posted.Add(topic) && topic.Kind == LiveKind.State) || topic.Kind == LiveKind.Discovery;
        }

        return board.PostAsync(topic, payload, cancellationToken);
    }

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        Volatile.Write(ref _postedAt, time.GetTimestamp());
        topic = Place(topic);
        _left.Remove(topic);
        HasNews |= _posted.Remove(topic) && topic.Kind is LiveKind.State or LiveKind.Discovery;
        return board.ClearAsync(topic, cancellationToken);
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken) =>
        board.WatchAsync(agent, kinds, cancellationToken);

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => board.TextOf(Place(topic));

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => board.AliveTextOf(agent);
}
