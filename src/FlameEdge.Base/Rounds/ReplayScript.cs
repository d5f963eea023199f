using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Rounds;

/// <summary>The verdicts of a former run, which a new run repeats.</summary>
public sealed class ReplayScript(JobResult result)
{
    /// <summary>The reason for rejecting a middle aggregator that has no update. It does not count as hostile.</summary>
    internal const string NoQuorumBelow = "no quorum among its own workers";

    private readonly Dictionary<int, RoundResult> _rounds = result.Rounds.ToDictionary(round => round.Round);

    /// <summary>What to do if a round gives another model than the recorded one; null if the models are not compared.</summary>
    internal string? Remedy { get; init; }

    /// <summary>The record of a round, or null beyond the former run's end.</summary>
    public RoundResult? Round(int round) => _rounds.GetValueOrDefault(round);

    /// <summary>Workers counted in a round, at any level of the tree.</summary>
    public IReadOnlySet<WorkerId> Counted(int round) =>
        Round(round) is { } record
            ? record
                .Verdicts.Where(verdict => verdict.Verdict == Verdict.Counted)
                .Select(verdict => new WorkerId(verdict.Worker))
                .ToHashSet()
            : new HashSet<WorkerId>();

    /// <summary>The workers that were rejected because of the content of their update.</summary>
    public IReadOnlySet<WorkerId> Hostile(int round) =>
        Round(round) is { } record
            ? record
                .Verdicts.Where(verdict => verdict.Verdict == Verdict.Refused && verdict.Reason != NoQuorumBelow)
                .Select(verdict => new WorkerId(verdict.Worker))
                .ToHashSet()
            : new HashSet<WorkerId>();

    /// <summary>The step the round was summed with.</summary>
    public SumStep? Step(int round, float largestValue) =>
        Round(round) is { WeightLimit: > 0 } record ? new SumStep(record.StepExponent, record.WeightLimit, largestValue) : null;

    /// <summary>Compares the SHA-256 of a round's new model with the recorded one, if there is a <see cref="Remedy"/>.</summary>
    /// <exception cref="JobFailedException">They differ.</exception>
    internal void RequireSameModel(int round, string model)
    {
        if (Remedy is not null && Round(round) is { } record && record.Model != model && !HasBestModel(record))
        {
            throw new JobFailedException($"round {round} of the replay gives another model than the recorded run. {Remedy}");
        }
    }

    // After an early stop, the last record has the hash of the best round's model in place of its own.
    private bool HasBestModel(RoundResult record) =>
        record.BestRound is { } best && best != record.Round && Round(best)?.Model == record.Model;
}
