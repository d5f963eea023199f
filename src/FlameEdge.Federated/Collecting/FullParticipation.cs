using FlameEdge.Federated.Exchange;

namespace FlameEdge.Federated.Collecting;

/// <summary>All workers of the cohort take part.</summary>
internal sealed class FullParticipation : Participation
{
    /// <inheritdoc/>
    public override bool IncludesAllWorkers => true;

    /// <inheritdoc/>
    public override Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    ) => Task.FromResult(new Participants(members.All));
}
