namespace FlameEdge.Federated.Exchange;

/// <summary>Asks a replica that had no trainers to collect the round after all, because no other replica of its group can answer.</summary>
/// <param name="Number">Counts these requests within a round, from 1.</param>
/// <param name="Lost">The group's replicas that are offline. A trainer may send the update that it gave to one of them again.</param>
internal sealed record Takeover(int Number, IReadOnlyList<string>? Lost)
{
    /// <summary>True if the replica is one of <see cref="Lost"/>.</summary>
    public bool Replaces(string replica) => Lost?.Contains(replica, StringComparer.Ordinal) == true;
}
