using System.Globalization;

namespace FlameEdge.Rounds;

/// <summary>How many trainers a score covers. Only a score that trainers have computed on their own rows has it.</summary>
/// <param name="Scored">Number of trainers whose rows are in the score.</param>
/// <param name="Trainers">Number of all trainers, without those that are known to have no rows to score.</param>
public sealed record ScoreCoverage(int Scored, int Trainers)
{
    /// <summary>The round that was scored. Only if later rounds have scores of some trainers, which do not replace this one.</summary>
    public int? Round { get; init; }

    internal bool IsPartial => Scored < Trainers;

    /// <summary>Takes the counts of an agent, which may be anything. Returns null unless they are possible.</summary>
    internal static ScoreCoverage? Checked(ScoreCoverage? given) =>
        given is { Scored: > 0 } && given.Scored <= given.Trainers ? new(given.Scored, given.Trainers) : null;

    /// <summary>The words after a score, with a leading space, such as <c>of 4 of 20 trainers</c>; null if none are needed.</summary>
    internal static string? TextOf(ScoreCoverage? coverage) =>
        coverage switch
        {
            { IsPartial: true } => string.Create(CultureInfo.InvariantCulture, $" of {coverage.Scored} of {coverage.Trainers} trainers"),
            { Round: { } round } => string.Create(CultureInfo.InvariantCulture, $" in round {round}"),
            _ => null,
        };
}
