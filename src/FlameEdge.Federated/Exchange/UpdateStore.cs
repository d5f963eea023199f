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

    /// <summary>
    /// In an asynchronous job, a growing number that orders the worker's updates. Otherwise 0, because a worker sends one update per round.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Order { get; init; }

    /// <summary>The number of steps that the model has made since the version that the update started from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Staleness { get; init; }

    /// <summary>The number of the coordinator's plan under which the update was made; 0 without a coordinator.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Plan { get; init; }

    public required string Blob { get; init; }

    /// <summary>
    /// The bytes of a small update. They are set only in the database row, not in the updates that a round keeps in memory.
    /// </summary>
    public byte[]? Body { get; init; }

    /// <summary>The reported mean of the squared losses of the worker's rows; null if none was reported.</summary>
    public double? SquaredLoss { get; init; }

    /// <summary>The losses that the worker's sampler reported; null without a sampler.</summary>
    public Sampling.FedBalancerReport? Sampled { get; init; }

    /// <summary>Seconds from sending the model until the whole update arrived, without <see cref="Waited"/>; null if unknown.</summary>
    public double? Seconds { get; init; }

    /// <summary>Seconds that the worker has waited for a core.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double Waited { get; init; }

    /// <summary>This update with the seconds that it took, less those that its worker reports as waiting for a core.</summary>
    public StoredUpdate After(double? seconds, CoreTime? report) =>
        seconds is { } all && CoreTime.Split(all, report) is var (own, waited) ? this with { Seconds = own, Waited = waited } : this;

    /// <summary>The worker's time and traffic in the round, if a selector or sampler uses them; otherwise null.</summary>
    public Effort? Effort { get; init; }

    /// <summary>Verdicts of the workers below a middle aggregator, as it sent them.</summary>
    public List<Rounds.WorkerVerdict>? Report { get; init; }
}

/// <summary>
/// Stores the updates of the open round before they are acknowledged. After a crash they are summed again, and only missing ones are
/// requested.
/// </summary>
internal sealed class UpdateStore(IStateStore state, WorkerId owner)
{
    public const string Collection = "updates";

    private readonly List<StateChange> _waiting = [];

    /// <summary>Passes each wanted update whose bytes are intact to <paramref name="take"/>. Deletes all other updates.</summary>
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
        if (state is NoState)
        {
            return update;
        }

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
        await UpdateBody.CommitAsync(state, owner, rows, cancellationToken);
        Array.ForEach(rows, static _ => CrashPoint.Reach("update-stored"));
    }

    /// <summary>Drops the updates that were added and not committed.</summary>
    public void DropWaiting() => _waiting.Clear();

    /// <summary>The state changes that delete a round's updates. Commit them together with the result that replaces the updates.</summary>
    public IEnumerable<StateChange> Forget(IEnumerable<StoredUpdate> updates) =>
        state is NoState ? [] : updates.Select(update => new StateChange(Collection, KeyOf(update), null));

    private async Task<BlobContent?> BodyOfAsync(StoredUpdate row, CancellationToken cancellationToken) =>
        row.Body is { } bytes ? new BlobContent(new(bytes)) : await state.BlobsOf(owner).OpenAsync(row.Blob, cancellationToken);

    private string Prefix => $"{owner}.";

    private string KeyOf(StoredUpdate update) =>
        update.Order == 0 ? $"{Prefix}{update.Member}" : $"{Prefix}{update.Member}.{update.Order:D19}";
}
