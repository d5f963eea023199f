using FlameEdge.Federated.Exchange;
using FlameEdge.State;

namespace FlameEdge.Federated;

/// <summary>Reads from a process's state which runs it took part in.</summary>
internal static class RunHistory
{
    /// <summary>True if the state holds a committed round or an update. Deleting such a state would lose work.</summary>
    public static async Task<bool> HasProgressAsync(IStateStore state, CancellationToken cancellationToken) =>
        (await state.ListAsync(Checkpoints.RoundsCollection, cancellationToken)).Count > 0
        || (await state.ListAsync(LastUpdateStore.Collection, cancellationToken)).Count > 0;

    /// <summary>The runs for which this process's workers have stored updates or checkpoints.</summary>
    public static async Task<IReadOnlySet<string>> RunsAsync(IStateStore state, CancellationToken cancellationToken)
    {
        var runs = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (_, json) in await state.ListAsync(LastUpdateStore.Collection, cancellationToken))
        {
            runs.Add(FederatedJson.Read(json, FederatedJson.Default.OutboxEntry).Head.Run);
        }

        foreach (var (_, json) in await state.ListAsync(Checkpoints.Collection, cancellationToken))
        {
            runs.Add(FederatedJson.Read(json, FederatedJson.Default.Checkpoint).Run);
        }

        return runs;
    }
}
