namespace FlameEdge.Federated.Aggregation;

/// <summary>Makes the next model from the updates of a round. Not thread-safe.</summary>
/// <remarks>
/// Buffers of a model (running statistics of batch normalisation) have no gradient: every optimizer averages them plainly.
/// </remarks>
public interface IServerOptimizer
{
    /// <summary>How updates are weighted in the mean that the optimizer receives.</summary>
    UpdateWeighting Weighting { get; }

    /// <summary>The vectors that a checkpoint stores; empty for none.</summary>
    IReadOnlyList<StateVector> State { get; }

    /// <summary>The values that are sent to the trainers with the model, such as SCAFFOLD's control variate; empty for none.</summary>
    ReadOnlyMemory<float> Shared { get; }

    /// <summary>Updates <paramref name="model"/> in place to the next model.</summary>
    /// <exception cref="ArgumentException">
    /// A length is not that of the layout, or a value of the round is not finite; nothing was changed.
    /// </exception>
    void Step(in RoundChange round, Span<float> model);
}
