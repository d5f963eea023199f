using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Tasklets.Messages;

/// <summary>Stores which peers have finished. A fleet does not start them again, so a restarted worker cannot ask them.</summary>
internal sealed class StoredEnds(MessageSetup setup, MessageReports reports)
{
    private const string Collection = "message_ends";

    private readonly string _prefix = $"{setup.Self} {setup.Name} ";

    /// <summary>Gives the peers the ends that earlier runs of this worker have stored.</summary>
    public async Task LoadAsync(MessagePeers peers, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var (key, json) in setup.State is { } state ? await state.ListAsync(Collection, cancellationToken) : [])
            {
                if (
                    key.StartsWith(_prefix, StringComparison.Ordinal)
                    && JsonSerializer.Deserialize(json, HeadJson.Default.FormerEnd) is { } end
                )
                {
                    peers[new(key[_prefix.Length..])].Remember(end);
                }
            }
        }
        catch (Exception error) when (error is StateException or JsonException)
        {
            reports.StateFailed(error.Message);
        }
    }

    /// <summary>Stores that the peer's current run has ended, after this many messages.</summary>
    public Task AddAsync(MessagePeer peer, long messages) =>
        CommitAsync(
            new(
                Collection,
                _prefix + peer.Id.Value,
                JsonSerializer.SerializeToUtf8Bytes(new FormerEnd(peer.Incarnation, messages), HeadJson.Default.FormerEnd)
            )
        );

    /// <summary>Forgets the end of a peer that has started again.</summary>
    public Task RemoveAsync(MessagePeer peer) => CommitAsync(new(Collection, _prefix + peer.Id.Value, null));

    // It has no token, because the next run needs the change most when this one is just failing.
    private async Task CommitAsync(StateChange change)
    {
        try
        {
            await (setup.State?.CommitAsync([change], CancellationToken.None) ?? ValueTask.CompletedTask);
        }
        catch (StateException error)
        {
            reports.StateFailed(error.Message);
        }
    }
}
