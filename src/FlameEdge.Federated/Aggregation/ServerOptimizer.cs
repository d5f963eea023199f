using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The base class of server optimizers. It checks the arguments and averages the model's buffers. A derived class defines the step for
/// trainable values.
/// </summary>
internal abstract class ServerOptimizer : IServerOptimizer
{
    private readonly IReadOnlyList<LayoutRun> _runs;
    private readonly ParameterLayout _layout;
    private readonly List<StateVector> _state = [];

    /// <summary>An optimizer of models of <paramref name="layout"/>.</summary>
    /// <exception cref="ArgumentException">The layout lists no tensors.</exception>
    protected ServerOptimizer(ParameterLayout layout) => (_layout, _runs) = (layout, LayoutRun.Of(layout));

    public virtual UpdateWeighting Weighting { get; init; }

    public IReadOnlyList<StateVector> State => _state;

    public virtual ReadOnlyMemory<float> Shared => default;

    /// <summary>True if every update carries a second vector.</summary>
    protected virtual bool NeedsSecond => false;

    public void Step(in RoundChange round, Span<float> model)
    {
        _layout.RequireLength(model);
        _layout.RequireLength(round.Mean);
        RequireFinite(round.Mean);
        if (NeedsSecond)
        {
            _layout.RequireLength(round.MeanSecond);
            RequireFinite(round.MeanSecond);
        }

        if (round.Participation is not (> 0 and <= 1) || !(round.MeanWork > 0) || !double.IsFinite(round.MeanWork))
        {
            throw new ArgumentException(
                $"participation {round.Participation} must be in (0, 1] and mean work {round.MeanWork} positive and finite",
                nameof(round)
            );
        }

        foreach (var run in _runs)
        {
            var part = round.Part(run.Offset, run.Length);
            var values = model.Slice(run.Offset, run.Length);
            if (run.Kind == ParameterKind.Buffer)
            {
                TensorPrimitives.Add(values, part.Mean, values);
            }
            else
            {
                StepTrained(part, run.Offset, values);
            }
        }
    }

    /// <summary>
    /// Updates <paramref name="model"/> in place, for a range of trainable values that begins at <paramref name="offset"/>.
    /// </summary>
    protected abstract void StepTrained(in RoundChange round, int offset, Span<float> model);

    /// <summary>Adds a vector of the model's length that is kept between rounds.</summary>
    protected Memory<float> AddState(string name, float initial = 0)
    {
        var values = new float[_layout.Length];
        Array.Fill(values, initial);
        _state.Add(new StateVector(name, values));
        return values;
    }

    /// <summary>Returns a setting as a float. Throws if it is not finite or is out of range.</summary>
    protected static float Require(double value, bool holds, string name, string range) =>
        holds && double.IsFinite(value) ? (float)value : throw new ArgumentOutOfRangeException(name, value, $"must be {range}");

    private static void RequireFinite(ReadOnlySpan<float> values)
    {
        if (!TensorPrimitives.IsFiniteAll(values))
        {
            throw new ArgumentException(
                "the mean of a round holds a value that is not finite; refuse such updates before they are averaged",
                nameof(values)
            );
        }
    }
}
