using System.Numerics.Tensors;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Solving;

/// <summary>The aggregator's side of a solved model. Updates are sums over rows, so it does not matter which site has which rows.</summary>
internal sealed class SolvedUpdates(ISumSolver solver) : IOwnUpdates, IServerOptimizer
{
    /// <inheritdoc/>
    public ParameterLayout Layout => solver.Sums;

    /// <inheritdoc/>
    public IServerOptimizer Server => this;

    /// <inheritdoc/>
    public UpdateWeighting Weighting => UpdateWeighting.Samples;

    /// <inheritdoc/>
    public IReadOnlyList<StateVector> State => [];

    /// <inheritdoc/>
    public ReadOnlyMemory<float> Shared => default;

    /// <summary>Creates the aggregator's part; null if the model learns by gradient steps.</summary>
    public static SolvedUpdates? For(ITrainer trainer) => trainer is ISummingTrainer { Solver: { } solver } ? new(solver) : null;

    /// <inheritdoc/>
    public IReadOnlyList<FeatureShare> ImportanceOf(DataDescription? description) => [];

    /// <inheritdoc/>
    /// <exception cref="Diagnostics.PayloadException">No rows have such sums; nothing was changed.</exception>
    public void Step(in RoundChange round, Span<float> model)
    {
        if (round.Mean.Length != Layout.Length || !TensorPrimitives.IsFiniteAll(round.Mean) || round.Rows <= 0)
        {
            throw new ArgumentException($"a solved model needs {Layout.Length} finite sums of at least one row", nameof(round));
        }

        var next = model.ToArray();
        solver.Solve(round.Mean, (long)round.Rows, next);
        if (!TensorPrimitives.IsFiniteAll<float>(next))
        {
            throw new Diagnostics.PayloadException("the trainers' sums give no model; check that all trainers have the same network file");
        }

        next.CopyTo(model);
    }
}
