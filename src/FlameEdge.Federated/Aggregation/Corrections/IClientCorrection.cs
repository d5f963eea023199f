namespace FlameEdge.Federated.Aggregation.Corrections;

/// <summary>
/// A client's part of an algorithm. Its local gradients become g(p) + <see cref="Proximal"/> (p − received) + correction.
/// </summary>
/// <remarks>
/// Trainers offer these terms through <see cref="Topology.TrainingSpec.Proximal"/> and <see cref="Models.IGradientCorrection"/>, so the
/// algorithm is the same on every runtime. Not thread-safe; use one per client.
/// </remarks>
internal interface IClientCorrection
{
    /// <summary>Strength of the pull towards the received model; 0 for none. The trainer is opened with it.</summary>
    double Proximal { get; }

    /// <summary>True if every update carries a second vector beside the change.</summary>
    bool SendsSecond { get; }

    /// <summary>The vectors that this client keeps between rounds; empty if there are none.</summary>
    IReadOnlyList<StateVector> State { get; }

    /// <summary>
    /// Writes the vector that is added to each gradient. Call it before the local steps. Returns false if no correction is needed.
    /// </summary>
    /// <param name="shared">
    /// The values that were sent with the model (<see cref="IServerOptimizer.Shared"/>); may be empty if the algorithm shares nothing.
    /// </param>
    /// <param name="correction">Receives the vector, which has the model's length.</param>
    bool Begin(ReadOnlySpan<float> shared, Span<float> correction);

    /// <summary>
    /// After the local steps: writes the update, advances the state, and returns the update's work (‖a‖₁ of FedNova, else 1).
    /// </summary>
    /// <param name="work">The result of the local steps.</param>
    /// <param name="change">The first vector of the update, of the model's length.</param>
    /// <param name="second">The second vector of the update; empty if the algorithm has none.</param>
    double Complete(in LocalWork work, Span<float> change, Span<float> second);
}
