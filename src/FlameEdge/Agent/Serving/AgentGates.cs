using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;

namespace FlameEdge.Agent.Serving;

/// <summary>The gates that can hold back an agent's work: first the owner's policy, then the current limits.</summary>
/// <param name="policy">The owner's policy.</param>
/// <param name="budget">The count of today's bytes, which is kept when the limits change.</param>
/// <param name="sources">The sources of the values that the gates check.</param>
internal sealed class AgentGates(AgentPolicy policy, ByteBudget budget, GateSources sources, TimeProvider time)
{
    private volatile IReadOnlyList<IWorkGate> _present = [new PolicyGate(policy)];

    /// <summary>The current gates.</summary>
    public IReadOnlyList<IWorkGate> Present => _present;

    /// <summary>Replaces the gates with those for these limits.</summary>
    public void Keep(AgentLimits limits) => _present = [new PolicyGate(policy), .. WorkGates.Of(limits, budget, sources, time)];
}
