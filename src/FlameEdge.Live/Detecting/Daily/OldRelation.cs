namespace FlameEdge.Live.Detecting.Daily;

/// <summary>A copy of what a <see cref="RelationModel"/> knew on one day.</summary>
/// <param name="own">How many inputs are the device's own means.</param>
/// <param name="inputs">The number of inputs.</param>
internal sealed class OldRelation(int own, int inputs)
{
    private readonly float[] _weights = new float[own * inputs];
    private readonly double[] _means = new double[inputs];
    private readonly float[] _deviations = new float[inputs];
    private readonly float[] _spreads = new float[own];

    /// <summary>Copies a model.</summary>
    public static OldRelation Of(RelationModel model, int own, int inputs)
    {
        var old = new OldRelation(own, inputs);
        for (var input = 0; input < inputs; input++)
        {
            (old._means[input], var deviation) = model.LevelOf(input);
            old._deviations[input] = (float)deviation;
        }

        for (var at = 0; at < old._weights.Length; at++)
        {
            old._weights[at] = (float)model.WeightsOf(at / inputs)[at % inputs];
            old._spreads[at / inputs] = (float)model.SpreadOf(at / inputs);
        }

        return old;
    }

    /// <inheritdoc cref="RelationModel.SpreadOf"/>
    public double SpreadOf(int value) => _spreads[value];

    /// <summary>True if the other inputs explained a value.</summary>
    public bool Explains(int value) => _spreads[value] < MissSum.ExplainedBelow * _deviations[value];

    /// <summary>How far an input is from its old mean, in deviations.</summary>
    public double DistanceOf(int input, double number) => Math.Abs(number - _means[input]) / _deviations[input];

    /// <summary>The difference between a value and its prediction.</summary>
    public double MissOf(int value, ReadOnlySpan<double> window)
    {
        var miss = 0.0;
        for (var input = 0; input < inputs; input++)
        {
            miss += _weights[(value * inputs) + input] * (window[input] - _means[input]);
        }

        return miss;
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Numbers<float>(_weights);
        state.Numbers<double>(_means);
        state.Numbers<float>(_deviations);
        state.Numbers<float>(_spreads);
    }
}
