using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation;

/// <summary>Wraps a custom optimizer, and reports its failures under its name.</summary>
internal sealed class OwnOptimizer : IServerOptimizer
{
    private readonly OwnKind _kind;
    private readonly IServerOptimizer _optimizer;

    /// <exception cref="UserCodeException">The custom code cannot create the optimizer.</exception>
    /// <exception cref="TopologyException">This program has not registered the optimizer.</exception>
    public OwnOptimizer(OwnKind kind, ParameterLayout layout)
    {
        _kind = kind;
        var create = kind.Factory<Func<KindSettings, ParameterLayout, IServerOptimizer>>();
        try
        {
            _optimizer = create(kind.Settings, layout);
            (Weighting, State) = (_optimizer.Weighting, [.. _optimizer.State]);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw kind.Failed(error);
        }

        if (!_optimizer.Shared.IsEmpty)
        {
            throw kind.Failed("has values in Shared, which only built-in optimizers can send to the trainers");
        }
    }

    /// <inheritdoc/>
    public UpdateWeighting Weighting { get; }

    /// <inheritdoc/>
    public IReadOnlyList<StateVector> State { get; }

    /// <inheritdoc/>
    public ReadOnlyMemory<float> Shared => default;

    /// <inheritdoc/>
    /// <exception cref="UserCodeException">The program's code fails, or its model has values that are not finite.</exception>
    public void Step(in RoundChange round, Span<float> model)
    {
        try
        {
            _optimizer.Step(round, model);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw _kind.Failed(error);
        }

        if (!TensorPrimitives.IsFiniteAll<float>(model))
        {
            throw _kind.Failed("made a model with values that are not finite numbers");
        }
    }
}
