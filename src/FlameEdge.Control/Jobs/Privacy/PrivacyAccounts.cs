using System.Text.Json;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Federated.Privacy;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Privacy;

/// <summary>Counts the rounds with noise at the server over all runs of a job. An aggregator counts only those of its own run.</summary>
internal sealed class PrivacyAccounts
{
    /// <summary>The rounds of runs that were replaced or deleted, by job.</summary>
    public Dictionary<string, List<SpentRounds>> Spent { get; set; } = [];

    /// <summary>Counts a run whose record is replaced or deleted.</summary>
    public void Close(JobRecord record)
    {
        if (With(record.Job, record) is { Count: > 0 } all)
        {
            Spent[record.Job] = all;
        }
    }

    /// <summary>Lowers the rounds of a new run to what its budget has left.</summary>
    /// <param name="former">The run that it replaces.</param>
    /// <returns>Why the run is refused; null if a round is left, or the job has no budget.</returns>
    public string? Limit(JobRecord record, JobRecord? former)
    {
        if (
            With(record.Job, former) is not { Count: > 0 } spent
            || Read(record.Text) is not { Privacy: { Epsilon: { } epsilon } privacy } job
        )
        {
            return null;
        }

        var accountant = new RdpAccountant(RateOf(job), privacy.Noise).After(spent.Select(static one => (one.Rate, one.Noise, one.Rounds)));
        var used = $"earlier runs of '{record.Job}' have spent ε {accountant.Epsilon(0, privacy.Delta).Epsilon:0.###} of {epsilon:0.###}";
        var left = (int)Math.Min(int.MaxValue, accountant.LargestSteps(epsilon, privacy.Delta));
        record.MaxRounds = left;
        record.StartNote = left < job.Rounds.Count ? $"{used}, so privacy.epsilon allows {left} of {job.Rounds.Count} rounds" : used;
        var needed = Math.Ceiling(accountant.Epsilon(1, privacy.Delta).Epsilon * 100) / 100;
        return left > 0
            ? null
            : $"{used}, and no further round fits. To learn more from the same rows, raise privacy.epsilon to at least {needed:0.##}, "
                + "which protects them less. If the gateways have only new rows, give the job another name";
    }

    private static JobSpec? Read(JsonElement text) =>
        text.TryGetProperty("privacy", out _) && JobText.Check(text, [], new()) is { Privacy.Kind: PrivacySpec.Server } job ? job : null;

    private static double RateOf(JobSpec job) => PrivacyBudget.SamplingRateOf(job) ?? 1;

    private static SpentRounds? SpentBy(JobRecord? record)
    {
        if (record is null or { Document: null } || Read(record.Text) is not { Privacy: { } privacy } job)
        {
            return null;
        }

        // Messages can be lost, so rounds without a quorum count too. A stopped aggregator may have ended one more round.
        long rounds = record switch
        {
            { Outcome: JobPhase.Failed, HasLearned: false } => 0,
            { Outcome: JobPhase.Stopped, HasRun: true } => Math.Min(record.Round + 1L, record.MaxRounds ?? job.Rounds.Count),
            _ => record.Round,
        };
        return rounds == 0
            ? null
            : new(RateOf(job), privacy.Noise, Math.Min(rounds, new PrivacyBudget(privacy, RateOf(job)).LargestReleases));
    }

    private List<SpentRounds> With(string job, JobRecord? run) =>
        [
            .. Spent
                .GetValueOrDefault(job, [])
                .Append(SpentBy(run))
                .OfType<SpentRounds>()
                .GroupBy(
                    static one => one with { Rounds = 0 },
                    static (kind, all) => kind with { Rounds = all.Sum(static one => one.Rounds) }
                ),
        ];
}

/// <summary>Rounds with the same sampling rate and noise multiplier.</summary>
internal sealed record SpentRounds(double Rate, double Noise, long Rounds);
