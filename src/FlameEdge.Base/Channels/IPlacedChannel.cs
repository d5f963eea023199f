using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>A channel whose placement of workers can change while it is open.</summary>
internal interface IPlacedChannel
{
    /// <summary>True while this worker is announced to its group.</summary>
    bool IsJoined { get; }

    /// <summary>
    /// Replaces the accepted peers and their agents. A worker that is missing from the list, or has moved, counts as having left.
    /// </summary>
    Task PlaceAsync(IReadOnlyDictionary<WorkerId, AgentId> placement, CancellationToken cancellationToken);
}
