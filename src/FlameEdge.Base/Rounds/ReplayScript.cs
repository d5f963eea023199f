using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Rounds;

/// <summary>The verdicts of a former run, which a new run repeats.</summary>
public sealed class ReplayScript(JobResult result)
{
    /// <summary>The reason for rejecting a middle aggregator that has no update. It does not count as hostile.</summary>
    internal const string NoQuorumBelow = "no quorum among its own workers";

    private readonly Dictionary<int, RoundResult> _rounds = result.Rounds.ToDictionary(round => round.Round);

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
}
