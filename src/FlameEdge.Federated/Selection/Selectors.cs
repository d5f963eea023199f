using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>The selectors that jobs can name.</summary>
internal static class Selectors
{
    // Each factory takes the settings, the job's seed and the deadline of a round.
    private static readonly Dictionary<string, Func<SelectorSpec, ulong, TimeSpan, ISelector>> s_kinds = new(StringComparer.Ordinal)
    {
        [SelectorSpec.All] = static (_, _, _) => new AllSelector(),
        [SelectorSpec.Random] = static (spec, seed, _) => new RandomSelector(spec.Drawn, seed),
        [SelectorSpec.PowerOfChoice] = static (spec, seed, _) => new PowerOfChoiceSelector(spec.Of, spec.Drawn, seed),
        [SelectorSpec.Deadline] = static (spec, seed, deadline) => new DeadlineSelector(spec.Drawn, spec.Within ?? deadline, seed),
        [SelectorSpec.Budget] = static (spec, _, _) => new BudgetSelector(spec.Bytes),
        [SelectorSpec.Poisson] = static (spec, seed, _) => new PoissonSelector(spec.Rate, seed),
        [SelectorSpec.Oort] = static (spec, seed, _) => new OortSelector(OortSettings.Of(spec), seed),
    };

    /// <summary>Creates the selector that a channel asks for.</summary>
    /// <exception cref="TopologyException">There is no selector of this kind.</exception>
    public static ISelector Of(SelectorSpec spec, ulong seed, TimeSpan deadline) =>
        spec.Own is { } own ? new OwnSelector(own, seed)
        : s_kinds.TryGetValue(spec.Kind, out var create) ? create(spec, seed, deadline)
        : throw new TopologyException($"there is no selector '{spec.Kind}'; docs/algorithms.md lists them");
}
