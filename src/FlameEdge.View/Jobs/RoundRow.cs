using FlameEdge.Hosting;
using FlameEdge.Rounds;

namespace FlameEdge.View.Jobs;

/// <summary>A round as the page gets it.</summary>
internal sealed record RoundRow
{
    /// <summary>The maximum number of workers in each list. The page only counts the rest.</summary>
    public const int MaxNamed = 100;

    public required int Round { get; init; }

    /// <summary>False if too few updates came, so that the model stayed as it was.</summary>
    public bool IsComplete { get; init; } = true;

    public double? Accuracy { get; init; }

    public double? Loss { get; init; }

    /// <summary>The other numbers of an own loop, by name.</summary>
    public IReadOnlyDictionary<string, double>? Metrics { get; init; }

    /// <summary>The words after a partial score, with a leading space; null for any other.</summary>
    public string? Coverage { get; init; }

    public double? Seconds { get; init; }

    public long? BytesUp { get; init; }

    public int? Counted { get; init; }

    public int? Workers { get; init; }

    /// <summary>Names of workers whose update is in the model; null if there are too many, or if they are unknown.</summary>
    public IReadOnlyList<string>? CountedNames { get; init; }

    /// <summary>The workers that were not counted, each with the reason.</summary>
    public IReadOnlyList<WorkerVerdict>? Others { get; init; }

    /// <summary>Creates a row from the aggregator's brief report of the newest round.</summary>
    public static RoundRow Of(RoundNotice notice) =>
        new()
        {
            Round = notice.Round,
            IsComplete = notice.Outcome == RoundOutcome.Completed,
            Accuracy = notice.Accuracy,
            Loss = notice.Loss,
            Metrics = OwnMetrics.Checked(notice.Metrics),
            Coverage = ScoreCoverage.TextOf(ScoreCoverage.Checked(notice.Coverage)),
            Seconds = notice.Seconds,
            BytesUp = notice.BytesUp,
            Counted = notice.Counted,
            Workers = notice.Workers,
            Others =
            [
                .. (notice.NotCounted ?? []).Select(static other => new WorkerVerdict { Worker = other.Worker, Verdict = other.Verdict }),
            ],
        };

    /// <summary>A round from the job's checkpoint.</summary>
    public static RoundRow Of(RoundResult round) =>
        new RoundRow
        {
            Round = round.Round,
            IsComplete = round.Outcome == RoundOutcome.Completed,
            Accuracy = round.Accuracy,
            Loss = round.Loss,
            Metrics = OwnMetrics.Checked(round.Metrics),
            Coverage = ScoreCoverage.TextOf(ScoreCoverage.Checked(round.Coverage)),
            Seconds = Math.Round(round.Seconds, 3),
            BytesUp = round.BytesUp,
            Counted = round.Verdicts.Count(static verdict => verdict.Verdict == Verdict.Counted),
            Workers = round.Verdicts.Count,
        }.With(round.Verdicts);

    /// <summary>Returns a copy of the round with these verdicts added.</summary>
    public RoundRow With(IReadOnlyList<WorkerVerdict> verdicts)
    {
        var reported = verdicts.Select(static verdict => verdict.Worker).ToHashSet(StringComparer.Ordinal);
        string[] counted =
        [
            .. CountedNames ?? [],
            .. verdicts.Where(static verdict => verdict.Verdict == Verdict.Counted).Select(static verdict => verdict.Worker),
        ];
        IEnumerable<WorkerVerdict> others =
        [
            .. verdicts.Where(static verdict => verdict.Verdict != Verdict.Counted),
            .. (Others ?? []).Where(other => !reported.Contains(other.Worker)),
        ];
        return this with
        {
            CountedNames = [.. counted.Distinct(StringComparer.Ordinal).Take(MaxNamed)],
            Others = [.. others.Take(MaxNamed)],
        };
    }

    /// <summary>Returns the round without its lists of workers, which a chart does not need.</summary>
    public RoundRow Brief() => CountedNames is null && Others is null ? this : this with { CountedNames = null, Others = null };
}
