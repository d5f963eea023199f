using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>Wraps a custom robust rule, and reports its failures under its name.</summary>
internal sealed class OwnRobustRule : IRobustRule
{
    private readonly OwnKind _kind;
    private readonly IRobustRule _rule;

    /// <exception cref="UserCodeException">The custom code cannot create the rule.</exception>
    /// <exception cref="TopologyException">This program has not registered the rule.</exception>
    public OwnRobustRule(OwnKind kind)
    {
        _kind = kind;
        var create = kind.Factory<Func<KindSettings, IRobustRule>>();
        try
        {
            _rule = create(kind.Settings);
            MinimumCount = _rule.MinimumCount;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw kind.Failed(error);
        }
    }

    /// <inheritdoc/>
    public int MinimumCount { get; }

    /// <inheritdoc/>
    /// <exception cref="UserCodeException">The program's code fails, or its result has values that are not finite.</exception>
    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        try
        {
            _rule.Aggregate(rows, result);
        }
        catch (Exception error) when (error is not (StateException or OutOfMemoryException))
        {
            throw _kind.Failed(error);
        }

        if (!TensorPrimitives.IsFiniteAll<float>(result))
        {
            throw _kind.Failed("gave values that are not finite numbers");
        }
    }
}
