using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Corrections;

/// <summary>
/// A client's part of an algorithm. Its local gradients become g(p) + <see cref="Proximal"/> (p − received) + correction.
/// </summary>
/// <remarks>
/// Trainers offer these terms through <see cref="Topology.TrainingSpec.Proximal"/> and <see cref="Models.IGradientCorrection"/>, so the
/// algorithm is the same on every runtime. Not thread-safe; use one per client.
/// </remarks>
internal abstract class ClientCorrection
{
    private readonly List<StateVector> _state = [];

    /// <summary>Creates the client's part for models of <paramref name="layout"/>.</summary>
    protected ClientCorrection(ParameterLayout layout) => (Layout, Runs) = (layout, LayoutRun.Of(layout));

    /// <summary>Strength of the pull towards the received model; 0 for none. The trainer is opened with it.</summary>
    public virtual double Proximal => 0;

    /// <summary>True if every update carries a second vector beside the change.</summary>
    public virtual bool SendsSecond => false;

    /// <summary>The vectors that this client keeps between rounds; empty if there are none.</summary>
    public IReadOnlyList<StateVector> State => _state;

    private protected ParameterLayout Layout { get; }

    private protected IReadOnlyList<LayoutRun> Runs { get; }

    /// <summary>
    /// Writes the vector that is added to each gradient. Call it before the local steps. Returns false if no correction is needed.
    /// </summary>
    /// <param name="shared">
    /// The values that were sent with the model (<see cref="IServerOptimizer.Shared"/>); may be empty if the algorithm shares nothing.
    /// </param>
    /// <param name="correction">Receives the vector, which has the model's length.</param>
    public bool Begin(ReadOnlySpan<float> shared, Span<float> correction)
    {
        Layout.RequireLength(correction);
        return Correct(shared, correction);
    }

    /// <summary>
    /// After the local steps: writes the update, advances the state, and returns the update's work (‖a‖₁ of FedNova, else 1).
    /// </summary>
    /// <param name="work">The result of the local steps.</param>
    /// <param name="change">The first vector of the update, of the model's length.</param>
    /// <param name="second">The second vector of the update; empty if the algorithm has none.</param>
    public double Complete(in LocalWork work, Span<float> change, Span<float> second)
    {
        Layout.RequireLength(work.Received);
        Layout.RequireLength(work.Trained);
        Layout.RequireLength(change);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(work.Steps, nameof(work));
        if (SendsSecond)
        {
            Layout.RequireLength(second);
        }

        ParameterMath.Delta(work.Received, work.Trained, change);
        return Finish(work, change, second);
    }

    /// <summary>Writes the correction. Returns false if there is none, as in algorithms that have only a proximal term.</summary>
    protected virtual bool Correct(ReadOnlySpan<float> shared, Span<float> correction) => false;

    /// <summary>Updates the state and writes the rest of the update. <paramref name="change"/> already holds trained − received.</summary>
    protected virtual double Finish(in LocalWork work, Span<float> change, Span<float> second) => 1;

    /// <summary>Adds a vector of the model's length that is kept between rounds.</summary>
    protected Memory<float> AddState(string name)
    {
        var values = new float[Layout.Length];
        _state.Add(new StateVector(name, values));
        return values;
    }
}
