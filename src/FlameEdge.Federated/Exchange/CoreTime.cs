using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Exchange;

/// <summary>What a worker reports so that its wait for a core does not count as its own time.</summary>
/// <param name="Waited">Seconds that it has waited for a core.</param>
/// <param name="Computed">
/// In a simulation, the seconds that it has computed. They are all of its time, because there its messages wait for a core too.
/// </param>
internal sealed record CoreTime(double? Waited = null, double? Computed = null)
{
    // Starting a thread takes about this long on a busy machine.
    private const double LeastWait = 0.005;

    // Tenths of a millisecond keep heads and records short.
    private const int Decimals = 4;

    /// <summary>The report of a worker; null if it has hardly waited.</summary>
    public static CoreTime? Of(RoleContext context, double waited, double computed) =>
        context.Simulation is not null ? new(null, Math.Round(computed, Decimals))
        : waited >= LeastWait ? new(Math.Round(waited, Decimals), null)
        : null;

    /// <summary>The report of an aggregator or a ring. Without the queue, its round would have ended with its slowest member.</summary>
    /// <param name="members">Each member's own seconds, and those that it has waited.</param>
    public static CoreTime? OfGroup(RoleContext context, IReadOnlyCollection<(double Own, double Waited)> members)
    {
        if (members.Count == 0)
        {
            return null;
        }

        var slowest = members.Max(static member => member.Own);
        return Of(context, members.Max(static member => member.Own + member.Waited) - slowest, slowest);
    }

    /// <summary>The report for two steps in a row.</summary>
    public static CoreTime? Sum(CoreTime? first, CoreTime? second) =>
        first is null || second is null ? first ?? second : new(first.Waited + second.Waited, first.Computed + second.Computed);

    /// <summary>Divides the seconds that a worker took. A report may be anything, so neither part exceeds them.</summary>
    public static (double Own, double Waited) Split(double seconds, CoreTime? report)
    {
        var own = Math.Round(Math.Max(0, Math.Min(seconds, report?.Computed ?? (seconds - (report?.Waited ?? 0)))), Decimals);
        return (own, Math.Round(seconds - own, Decimals));
    }
}
