using System.Buffers;
using System.Text.Json.Serialization;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>A worker's last update, kept until the aggregator shows that its round is over.</summary>
internal sealed record OutboxEntry
{
    public required int Round { get; init; }

    public required UpdateHead Head { get; init; }

    public required string Blob { get; init; }

    /// <summary>The bytes of a small update; null if they are in the blob.</summary>
    public byte[]? Body { get; init; }

    /// <summary>The error that the codec left out; null if the codec keeps none.</summary>
    public CarriedBlobs? Error { get; init; }

    /// <summary>The worker's state for the job's optimizer; null if it has none.</summary>
    public CarriedBlobs? Carried { get; init; }

    public List<Rounds.WorkerVerdict>? Report { get; init; }

    /// <summary>True for the answer of a replica that had no trainers in a synchronous round.</summary>
    [JsonIgnore]
    public bool IsAbstention => Head is { Samples: <= 0, HasReport: true, Ticket: 0 } && Report is not { Count: > 0 };
}

/// <summary>
/// The blobs of a vector that is carried from update to update, before and after this update. They are in the float32 format; null for
/// none.
/// </summary>
internal sealed record CarriedBlobs(string? Before, string? After);

/// <summary>The state that a worker carries from one update to the next.</summary>
/// <param name="Error">The error that the codec left out.</param>
/// <param name="Carried">The optimizer's state.</param>
internal sealed record CarriedState(CarriedBlobs? Error, CarriedBlobs? Carried);

/// <summary>Stores a worker's last update before it is sent. A repeated request then needs no training and gets the same bytes.</summary>
internal sealed class LastUpdateStore(IStateStore state, WorkerId owner)
{
    public const string Collection = "outbox";

    // The blob of the update that this instance saved last; null if another document could refer to it.
    private string? _ownBlob;

    /// <summary>The kept update with its bytes, if it answers exactly this request.</summary>
    public async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)?> FindAsync(
        ModelHead request,
        int round,
        CancellationToken cancellationToken
    )
    {
        var entry = await LastAsync(cancellationToken);
        return
            entry is not null
            && entry.Round == round
            && entry.Head.Base == request.Base
            && entry.Head.Run == request.Run
            && entry.Head.Ticket == request.Ticket
            && entry.Head.Plan == request.Plan
            && (entry.Body ?? await state.BlobsOf(owner).ReadAsync(entry.Blob, cancellationToken)) is { } body
            ? (entry, new ReadOnlySequence<byte>(body))
            : null;
    }

    /// <summary>The stored update, regardless of the request that it answers.</summary>
    public async Task<OutboxEntry?> LastAsync(CancellationToken cancellationToken) =>
        await state.ReadAsync(Collection, owner.Value, cancellationToken) is { } json
            ? FederatedJson.Read(json, FederatedJson.Default.OutboxEntry)
            : null;

    /// <summary>Stores an update in place of the previous one, and commits <paramref name="also"/> with it.</summary>
    public async Task<OutboxEntry> SaveAsync(
        int round,
        UpdateHead head,
        ReadOnlySequence<byte> body,
        List<Rounds.WorkerVerdict>? report,
        CarriedState? carry,
        IReadOnlyList<StateChange> also,
        CancellationToken cancellationToken
    )
    {
        var (blob, inRow) = await UpdateBody.PlaceAsync(state, owner, body, cancellationToken);
        var entry = new OutboxEntry
        {
            Round = round,
            Head = head,
            Blob = blob,
            Body = inRow,
            Error = carry?.Error,
            Carried = carry?.Carried,
            Report = report,
        };
        await UpdateBody.CommitAsync(
            state,
            owner,
            [new StateChange(Collection, owner.Value, FederatedJson.Write(entry, FederatedJson.Default.OutboxEntry)), .. also],
            cancellationToken
        );
        await DeleteFormerAsync(entry, cancellationToken);
        return entry;
    }

    // Most trainers store nothing but their update. They need no sweep, which reads four collections.
    private async Task DeleteFormerAsync(OutboxEntry entry, CancellationToken cancellationToken)
    {
        var blobs = state.BlobsOf(owner);
        if (_ownBlob is not null && _ownBlob != entry.Blob)
        {
            await blobs.DeleteAsync(_ownBlob, cancellationToken);
        }

        _ownBlob = ChecksumName.Is(entry.Blob) || PackedName.Parse(entry.Blob) is not null ? entry.Blob : null;
        if ((await blobs.ListAsync(cancellationToken)).Any(blob => blob != entry.Blob))
        {
            await BlobSweep.RunAsync(state, owner, cancellationToken);
        }
    }
}
