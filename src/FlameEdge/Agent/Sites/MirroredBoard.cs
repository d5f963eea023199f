using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Sites;

/// <summary>The board of monitors that also publish states and alarms at the site's broker, and take requests from both.</summary>
/// <param name="fleet">A board whose posts never wait.</param>
/// <param name="site">A board whose posts never wait or fail.</param>
internal sealed class MirroredBoard(ILiveBoard fleet, ILiveBoard site, SiteMemory memory, TimeProvider time, Action<string> log)
    : ILiveBoard
{
    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        var atFleet = fleet.PostAsync(topic, payload, cancellationToken);
        return SiteCopies.IsCopied(topic) ? Task.WhenAll(atFleet, site.PostAsync(topic, payload, cancellationToken)) : atFleet;
    }

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        var atFleet = fleet.ClearAsync(topic, cancellationToken);
        return SiteCopies.IsCopied(topic) ? Task.WhenAll(atFleet, site.ClearAsync(topic, cancellationToken)) : atFleet;
    }

    /// <inheritdoc/>
    public IAsyncEnumerable<LiveMessage> WatchAsync(AgentId? agent, IReadOnlyList<LiveKind> kinds, CancellationToken cancellationToken) =>
        new MergedRequests(fleet, site, memory, time, log).WatchAsync(agent, kinds, cancellationToken);

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => fleet.TextOf(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => fleet.AliveTextOf(agent);
}
