using System.Buffers;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>An update an aggregator holds durably. Its parameters are in its row or in a blob.</summary>
internal sealed record StoredUpdate
{
    public required string Member { get; init; }

    public required int Round { get; init; }

    public required string Run { get; init; }

    public required string Base { get; init; }

    public required long Samples { get; init; }

    public double? Loss { get; init; }

    /// <summary>Which of its worker's updates it is, growing, in an asynchronous job; 0 elsewhere, where a worker has one a round.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Order { get; init; }

    /// <summary>Steps the model had made since the one it started from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Staleness { get; init; }

    /// <summary>The coordinator's plan it was made under; 0 where nobody coordinates.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Plan { get; init; }

    public required string Blob { get; init; }

    /// <summary>The bytes of a small update, only in its row. A round holds its updates without them.</summary>
    public byte[]? Body { get; init; }

    /// <summary>Mean of the squared losses of its rows, as it said; null where it said none.</summary>
    public double? SquaredLoss { get; init; }

    /// <summary>The losses its sampler told; null without one.</summary>
    public Sampling.FedBalancerReport? Sampled { get; init; }

    /// <summary>What its part in the round took, where clients or their rows are chosen by it; null elsewhere.</summary>
    public Effort? Effort { get; init; }

    /// <summary>Verdicts of the workers below a middle aggregator, as it sent them.</summary>
    public List<Rounds.WorkerVerdict>? Report { get; init; }
}

/// <summary>
/// The updates of the open round, durable before they are acknowledged: after a crash they are folded again and only what is missing is asked for.
/// </summary>
internal sealed class UpdateStore(IStateStore state, WorkerId owner)
{
    public const string Collection = "updates";

    private readonly List<StateChange> _waiting = [];

    /// <summary>Tells updates that are wanted and whose bytes are still whole, one after the other; all others are forgotten.</summary>
    public async Task LoadAsync(
        Func<StoredUpdate, bool> isWanted,
        Action<StoredUpdate, ReadOnlySequence<byte>> take,
        CancellationToken cancellationToken
    )
    {
        var stale = new List<StateChange>();
        foreach (var (key, json) in await state.ListAsync(Collection, cancellationToken))
        {
            if (!key.StartsWith(Prefix, StringComparison.Ordinal))
            {
                continue;
            }

            var update = FederatedJson.Read(json, FederatedJson.Default.StoredUpdate);
            using var body = isWanted(update) ? await BodyOfAsync(update, cancellationToken) : null;
            if (body is not null)
            {
                take(update with { Body = null }, body.Bytes);
            }
            else
            {
                stale.Add(new StateChange(Collection, key, null));
            }
        }

        await state.CommitAsync(stale, cancellationToken);
    }

    /// <summary>The bytes of a committed update; null if they are gone.</summary>
    public async Task<BlobContent?> OpenAsync(StoredUpdate update, CancellationToken cancellationToken) =>
        await state.ReadAsync(Collection, KeyOf(update), cancellationToken) is { } json
            ? await BodyOfAsync(FederatedJson.Read(json, FederatedJson.Default.StoredUpdate), cancellationToken)
            : null;

    /// <summary>Adds an update to the next commit, and returns it with the name of its bytes.</summary>
    public async Task<StoredUpdate> AddAsync(StoredUpdate update, ReadOnlySequence<byte> body, CancellationToken cancellationToken)
    {
        var (blob, inRow) = await UpdateBody.PlaceAsync(state, owner, body, cancellationToken);
        CrashPoint.Reach("update-blob-stored");
        var row = FederatedJson.Write(update with { Blob = blob, Body = inRow }, FederatedJson.Default.StoredUpdate);
        _waiting.Add(new StateChange(Collection, KeyOf(update), row));
        return update with { Blob = blob };
    }

    /// <summary>Makes all added updates durable together.</summary>
    public async Task CommitAsync(CancellationToken cancellationToken)
    {
        if (_waiting.Count == 0)
        {
            return;
        }

        StateChange[] rows = [.. _waiting];
        _waiting.Clear();
        await state.CommitAsync(rows, cancellationToken);
        Array.ForEach(rows, static _ => CrashPoint.Reach("update-stored"));
    }

    /// <summary>Drops the updates that were added and not committed.</summary>
    public void DropWaiting() => _waiting.Clear();

    /// <summary>The changes that forget a round's updates, to be committed with what replaces them.</summary>
    public IEnumerable<StateChange> Forget(IEnumerable<StoredUpdate> updates) =>
        state is NoState ? [] : updates.Select(update => new StateChange(Collection, KeyOf(update), null));

    private async Task<BlobContent?> BodyOfAsync(StoredUpdate row, CancellationToken cancellationToken) =>
        row.Body is { } bytes ? new BlobContent(new(bytes)) : await state.BlobsOf(owner).OpenAsync(row.Blob, cancellationToken);

    private string Prefix => $"{owner}.";

    private string KeyOf(StoredUpdate update) =>
        update.Order == 0 ? $"{Prefix}{update.Member}" : $"{Prefix}{update.Member}.{update.Order:D19}";
}
