using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>The robust rules that jobs can name.</summary>
internal static class RobustRules
{
    private static readonly Dictionary<string, Func<RobustSpec, IRobustRule>> s_kinds = new(StringComparer.Ordinal)
    {
        ["norm-clipping"] = static spec => new NormClipping(spec.Norm),
        ["median"] = static _ => new CoordinateMedian(),
        ["trimmed-mean"] = static spec => new TrimmedMean(spec.Trim),
        ["krum"] = static spec => new MultiKrum(spec.Attackers),
        ["multi-krum"] = static spec => new MultiKrum(spec.Attackers, spec.Keep),
        ["bulyan"] = static spec => new Bulyan(spec.Attackers),
        ["geometric-median"] = static _ => new GeometricMedian(),
    };

    /// <summary>The rule that replaces the mean; null to use the mean.</summary>
    /// <param name="spec">The job's settings for the rule.</param>
    /// <param name="refused">
    /// The number of updates that were refused for their content. The rule expects that many fewer hostile updates among the rest.
    /// Otherwise unreadable updates could keep a round below the rule's minimum.
    /// </param>
    /// <exception cref="TopologyException">There is no rule of this kind.</exception>
    public static IRobustRule? Of(RobustSpec? spec, int refused = 0)
    {
        if (spec is null)
        {
            return null;
        }

        return spec.Own is { } own ? new OwnRobustRule(own)
            : s_kinds.TryGetValue(spec.Kind, out var create)
                ? create(spec with { Attackers = Math.Max(0, spec.Attackers - refused), Trim = Math.Max(0, spec.Trim - refused) })
            : throw new TopologyException($"there is no robust rule '{spec.Kind}'; docs/algorithms.md lists them");
    }
}
