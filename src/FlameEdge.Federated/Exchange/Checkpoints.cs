using FlameEdge.Diagnostics;
using FlameEdge.Federated.Stopping;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>The state of the top aggregator after a round.</summary>
internal sealed record Checkpoint
{
    /// <summary>This run's name; a resumed run keeps it.</summary>
    public required string Run { get; init; }

    /// <summary>The last durable round; 0 for the initial model.</summary>
    public required int Round { get; init; }

    /// <summary>The blob of the model after that round, in the float32 format.</summary>
    public required string Blob { get; init; }

    /// <summary>The blob of the model that the workers below hold, if models are sent as changes; otherwise null.</summary>
    public string? Held { get; init; }

    /// <summary>
    /// The sample count that each known worker announced. The scale of the next sum thus does not depend on which workers return.
    /// </summary>
    public required Dictionary<string, long> Samples { get; init; }

    /// <summary>In an asynchronous job, the order of each worker's last counted update; otherwise null.</summary>
    public Dictionary<string, long>? Taken { get; init; }

    /// <summary>Rounds in a row without quorum.</summary>
    public int Failures { get; init; }

    /// <summary>The score of the learned model that the run started from; null if it started from the seed.</summary>
    public StartScore? Start { get; init; }

    /// <summary>The tensors of a user's module, so that a controller can write its file; null for other models.</summary>
    public ModuleTensors? Module { get; init; }

    /// <summary>The search for the best round; null if the run began without <c>rounds.earlyStop</c>.</summary>
    public StopState? Stop { get; init; }

    /// <summary>The rounds that also learn from held-out rows; null if the run began without <c>rounds.withHeldOut</c>.</summary>
    public LastRounds? LastRounds { get; init; }

    /// <summary>
    /// The round's confusion matrix. It is stored here, not in the round's record, because old checkpoints are deleted and records are
    /// kept.
    /// </summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>
    /// The round's errors in measured values; null in jobs that predict classes. They include the confusion matrices, which the round's
    /// record omits to stay small.
    /// </summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>The bytes of each worker up to this round, which the round's record omits to stay small.</summary>
    public IReadOnlyList<WorkerTraffic>? WorkerTraffic { get; init; }
}

/// <summary>A run as loaded from its newest intact checkpoint.</summary>
internal sealed record StoredRun(Checkpoint Checkpoint, ParameterSet Model, ParameterSet? Held, List<RoundResult> Rounds);

/// <summary>
/// Stores a checkpoint and a record for each round. The previous checkpoint is kept too, so the run can continue if the newest model's file
/// is lost.
/// </summary>
internal sealed class Checkpoints(IStateStore state, WorkerId owner)
{
    public const string Collection = "checkpoints";
    public const string RoundsCollection = "rounds";
    private const int Kept = 2;

    /// <summary>
    /// Loads the newest checkpoint whose model is intact, with its values and the rounds up to it; null if there is no checkpoint.
    /// </summary>
    /// <param name="layout">The layout of a checkpoint's values.</param>
    /// <param name="held">The layout of the model that the workers below hold.</param>
    public async Task<StoredRun?> LoadAsync(ParameterLayout layout, ParameterLayout held, CancellationToken cancellationToken)
    {
        var found = new List<Checkpoint>();
        foreach (var (key, json) in await state.ListAsync(Collection, cancellationToken))
        {
            if (key.StartsWith(Prefix, StringComparison.Ordinal))
            {
                found.Add(FederatedJson.Read(json, FederatedJson.Default.Checkpoint));
            }
        }

        foreach (var checkpoint in found.OrderByDescending(checkpoint => checkpoint.Round))
        {
            if (await ReadAsync(checkpoint.Blob, layout, cancellationToken) is { } model)
            {
                // If the file of the held model is lost, the workers are sent the whole model again.
                var beneath = checkpoint.Held is { } blob ? await ReadAsync(blob, held, cancellationToken) : null;
                return new(
                    checkpoint,
                    model,
                    beneath,
                    [
                        .. (await RoundsAsync(checkpoint.Round, cancellationToken)).Select(round =>
                            round.Round == checkpoint.Round
                                ? round with
                                {
                                    Matrix = checkpoint.Matrix,
                                    Numbers = checkpoint.Numbers ?? round.Numbers,
                                    WorkerTraffic = checkpoint.WorkerTraffic,
                                }
                                : round
                        ),
                    ]
                );
            }
        }

        return found.Count == 0
            ? null
            : throw new StateException(
                "the model files of all checkpoints are damaged; start again without --resume in another --out folder"
            );
    }

    /// <summary>Reads the values of a blob; null if it is lost.</summary>
    public async Task<ParameterSet?> ReadAsync(string blob, ParameterLayout layout, CancellationToken cancellationToken)
    {
        using var content = await state.BlobsOf(owner).OpenAsync(blob, cancellationToken);
        if (content is null)
        {
            return null;
        }

        var values = new ParameterSet(layout);
        UpdateCodec.Plain.Decode(content.Bytes, layout, values.Values);
        return values;
    }

    /// <summary>True if this state contains a run.</summary>
    public async Task<bool> AnyAsync(CancellationToken cancellationToken) =>
        (await state.ListAsync(Collection, cancellationToken)).Any(document => document.Key.StartsWith(Prefix, StringComparison.Ordinal));

    /// <summary>Makes a round durable: model, record and checkpoint, together with <paramref name="also"/>.</summary>
    public async Task SaveAsync(
        Checkpoint checkpoint,
        RoundResult? round,
        IEnumerable<StateChange> also,
        CancellationToken cancellationToken
    )
    {
        var whole = checkpoint with { Matrix = round?.Matrix, Numbers = round?.Numbers, WorkerTraffic = round?.WorkerTraffic };
        var changes = new List<StateChange>(also)
        {
            new(Collection, KeyOf(checkpoint.Round), FederatedJson.Write(whole, FederatedJson.Default.Checkpoint), IsManifest: true),
        };
        if (round is not null)
        {
            changes.Add(Again(round));
        }

        if (checkpoint.Round >= Kept)
        {
            changes.Add(new(Collection, KeyOf(checkpoint.Round - Kept), null, IsManifest: true));
        }

        await state.CommitAsync(changes, cancellationToken);
        CrashPoint.Reach("round-committed");
        await BlobSweep.RunAsync(state, owner, cancellationToken);
    }

    /// <summary>The change that rewrites an earlier round's record. Save it with a later round.</summary>
    public StateChange Again(RoundResult round) =>
        new(
            RoundsCollection,
            KeyOf(round.Round),
            FederatedJson.Write(round.AsFormer(), FederatedJson.Default.RoundResult),
            IsManifest: true
        );

    /// <summary>
    /// The changes that replace this worker's history, which ends at round <paramref name="former"/>, with that of another member. Save
    /// them with that member's checkpoint and the last of <paramref name="rounds"/>.
    /// </summary>
    public IEnumerable<StateChange> Replace(int former, IReadOnlyList<RoundResult> rounds) =>
        [
            .. Enumerable
                .Range(0, Kept)
                .Select(back => former - back)
                .Where(round => round >= 0 && round != rounds.Count)
                .Select(round => new StateChange(Collection, KeyOf(round), null, IsManifest: true)),
            .. rounds.SkipLast(1).Select(Again),
        ];

    /// <summary>The records up to a round, in order.</summary>
    public async Task<IEnumerable<RoundResult>> RoundsAsync(int last, CancellationToken cancellationToken) =>
        (await state.ListAsync(RoundsCollection, cancellationToken))
            .Where(entry => entry.Key.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(entry => FederatedJson.Read(entry.Value, FederatedJson.Default.RoundResult))
            .Where(round => round.Round <= last)
            .OrderBy(round => round.Round);

    /// <summary>The key of a round's record, and of its checkpoint.</summary>
    public string KeyOf(int round) => $"{Prefix}{round:D8}";

    private string Prefix => $"{owner}.";
}
