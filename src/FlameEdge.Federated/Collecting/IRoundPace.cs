using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Sets the pace of each round from the measurements of earlier rounds.</summary>
internal interface IRoundPace
{
    /// <summary>Begins a round.</summary>
    void Begin();

    /// <summary>Returns the round's terms with a pace for the clients that take part.</summary>
    Task<RoundTerms> PaceAsync(RoundTerms terms, IEnumerable<WorkerId> clients, CancellationToken cancellationToken);

    /// <summary>Records that the model is being sent to a worker. Only the first call for a worker counts.</summary>
    void Sent(WorkerId worker);

    /// <summary>
    /// The time since a worker was sent the model. If it got the model by broadcast or before a restart, the time since the round began.
    /// </summary>
    TimeSpan SinceSent(WorkerId worker);

    /// <summary>
    /// Returns a round's measurements as changes to commit with the round. A second call for the same round changes nothing.
    /// </summary>
    IEnumerable<StateChange> Learn(CollectedRound round);
}
