using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Stopping;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>Stores a top aggregator's run after each round, and resumes it from the newest checkpoint.</summary>
/// <param name="members">Gives what the aggregator knows of its workers.</param>
internal sealed class CheckpointWriter(
    RoleContext context,
    Checkpoints checkpoints,
    RunProgress run,
    GlobalModel model,
    EarlyStop stop,
    RoundEvaluator evaluator,
    Func<MemberCounts> members
)
{
    /// <summary>Completes when the last committed round is stored.</summary>
    public Task Committed { get; private set; } = Task.CompletedTask;

    /// <summary>Loads the newest intact checkpoint; null if there is none.</summary>
    public Task<StoredRun?> LoadAsync(CancellationToken cancellationToken) =>
        checkpoints.LoadAsync(model.Server.Kept, model.Server.Travel, cancellationToken);

    /// <summary>Restores all that a checkpoint holds, and returns the rounds that the run continues after.</summary>
    public async Task<List<RoundResult>> ResumeAsync(StoredRun stored, CancellationToken cancellationToken)
    {
        stored = await stop.ResumeAsync(stored, cancellationToken);
        model.Resume(stored);
        run.Resume(stored);
        evaluator.Resume(stored.Checkpoint);
        var known = members();
        foreach (var (worker, samples) in stored.Checkpoint.Samples)
        {
            known.Samples[worker] = samples;
        }

        foreach (var (worker, order) in stored.Checkpoint.Taken ?? [])
        {
            known.Taken?.Add(worker, order);
        }

        return stored.Rounds;
    }

    /// <summary>Stores the first checkpoint of a new run.</summary>
    /// <param name="replaced">The stored run whose checkpoints are deleted; null for none.</param>
    public Task SaveFirstAsync(StoredRun? replaced, CancellationToken cancellationToken) =>
        SaveAsync(null, replaced is null ? [] : checkpoints.Replace(replaced.Checkpoint.Round, []), cancellationToken);

    /// <summary>Stores the last round again, after its record or its model has changed.</summary>
    public Task SaveLastAsync(CancellationToken cancellationToken)
    {
        var converted = ConvertEarlier();
        return SaveAsync(run.Rounds[^1], converted, cancellationToken);
    }

    /// <summary>Adds a round to the run, and starts to store it. <see cref="Committed"/> waits for that.</summary>
    /// <remarks>
    /// The next model is sent meanwhile. The channel holds back its last piece until the round is stored, so that no worker acts on a
    /// round that a crash would undo.
    /// </remarks>
    /// <param name="deletions">The changes that delete the round's updates.</param>
    public void Commit(AggregatedRound round, IEnumerable<StateChange> deletions, CancellationToken cancellationToken)
    {
        List<StateChange> changes = [.. deletions, .. ConvertEarlier()];
        var rounds = run.Rounds;
        if (rounds.Count > 0)
        {
            rounds[^1] = rounds[^1].AsFormer();
            if (evaluator.ReceivesScores || stop.Reopened == rounds.Count)
            {
                changes.Add(checkpoints.Again(rounds[^1]));
            }
        }

        rounds.Add(round.Result);
        stop.Judge(isStored: false);
        Committed = Task.Run(() => SaveAndReportAsync(round, changes, cancellationToken), CancellationToken.None);
    }

    // The callers store the newest record themselves.
    private List<StateChange> ConvertEarlier() =>
        [.. evaluator.ConvertEarlier().Where(round => round.Round < run.Rounds.Count).Select(checkpoints.Again)];

    private async Task SaveAndReportAsync(AggregatedRound round, List<StateChange> also, CancellationToken cancellationToken)
    {
        await SaveAsync(round.Result, also, cancellationToken);
        round.Trace?.Dispose();
        context.Observer.RoundEnded(context.Worker.Id, round.Result with { Start = evaluator.Start });
        await context.LearnedAsync(cancellationToken);
    }

    private async Task SaveAsync(RoundResult? round, IEnumerable<StateChange> also, CancellationToken cancellationToken)
    {
        var blob = await StoreAsync(model.Server.Keep(model.Values), cancellationToken);
        var held = model.Held is { } set ? await StoreAsync(set, cancellationToken) : null;
        CrashPoint.Reach("model-stored");
        var known = members();
        var checkpoint = new Checkpoint
        {
            Run = run.Id,
            Round = run.Rounds.Count,
            Blob = blob,
            Held = held,
            Samples = new(known.Samples, StringComparer.Ordinal),
            Taken = known.Taken is { } taken ? new(taken, StringComparer.Ordinal) : null,
            Failures = run.Failures,
            Start = evaluator.Start,
            Module = model.Module,
            Stop = stop.Stored(blob),
            LastRounds = stop.Last,
        };
        await checkpoints.SaveAsync(checkpoint, round, also, cancellationToken);
    }

    private async Task<string> StoreAsync(ParameterSet values, CancellationToken cancellationToken) =>
        await context.State.BlobsOf(context.Worker.Id).PutAsync(ModelWriter.Encode(UpdateCodec.Plain, values), cancellationToken);
}
