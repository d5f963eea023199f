using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Corrections;

/// <summary>The base class of the clients' parts of algorithms. It checks the arguments and knows which values are trainable.</summary>
internal abstract class ClientCorrection : IClientCorrection
{
    private readonly List<StateVector> _state = [];

    /// <summary>Creates the client's part for models of <paramref name="layout"/>.</summary>
    protected ClientCorrection(ParameterLayout layout) => (Layout, Runs) = (layout, LayoutRun.Of(layout));

    /// <inheritdoc/>
    public virtual double Proximal => 0;

    /// <inheritdoc/>
    public virtual bool SendsSecond => false;

    /// <inheritdoc/>
    public IReadOnlyList<StateVector> State => _state;

    private protected ParameterLayout Layout { get; }

    private protected IReadOnlyList<LayoutRun> Runs { get; }

    /// <inheritdoc/>
    public bool Begin(ReadOnlySpan<float> shared, Span<float> correction)
    {
        Layout.RequireLength(correction);
        return Correct(shared, correction);
    }

    /// <inheritdoc/>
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
