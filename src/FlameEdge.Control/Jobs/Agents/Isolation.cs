namespace FlameEdge.Control.Jobs.Agents;

/// <summary>A placement in which a worker has met none of its running peers. It is stored until its agent restarts.</summary>
/// <param name="Incarnation">The run of the agent.</param>
/// <param name="Peers">The agents of some of those peers.</param>
internal sealed record Isolation(
    string Agent,
    long Incarnation,
    string Job,
    string Generation,
    string Worker,
    int Attempt,
    IReadOnlyList<string> Peers
);
