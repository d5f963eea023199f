using System.Buffers;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

internal static class Snapshots
{
    /// <summary>Takes a snapshot of the newest committed round of <paramref name="worker"/>; null if it has none.</summary>
    public static async Task<byte[]?> TakeAsync(IStateStore state, WorkerId worker, CancellationToken cancellationToken) =>
        (await new SnapshotSource(state, worker).TakeAsync(cancellationToken))?.ToSequence().ToArray();
}
