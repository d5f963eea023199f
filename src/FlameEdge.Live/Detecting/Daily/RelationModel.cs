using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Predicts each of a device's means from all other inputs, by linear regression. It changes only at the end of a day.</summary>
/// <param name="own">How many inputs are the device's own means. They come first, and only they are predicted.</param>
/// <param name="inputs">The number of inputs.</param>
internal sealed class RelationModel(int own, int inputs)
{
    // The daily factor on the weight of earlier days. About two months count.
    private const double Fade = 59.0 / 60;

    // Keeps the matrix invertible if two inputs are the same.
    private const double Ridge = 0.005;

    // From the fourth day on, a fault counts as no more than four deviations.
    private const int DaysBeforeCut = 3;
    private const double MaxDeviations = 4;
    private readonly FadingMoments _moments = new(inputs);
    private readonly double[] _origin = new double[inputs];
    private readonly double[] _means = new double[inputs];
    private readonly double[] _scales = new double[inputs];
    private readonly double[] _weights = new double[own * inputs];
    private readonly double[] _row = new double[inputs];
    private readonly double[] _spreads = Row.Unknown<double>(own);
    private int _days;

    /// <summary>The number of days that are learned.</summary>
    public int Days => _days;

    /// <summary>True once a day is learned.</summary>
    public bool IsFitted => _days > 0;

    /// <summary>The inputs' moments, relative to the first window.</summary>
    public FadingMoments Moments => _moments;

    /// <summary>Writes the difference between each of the device's own means and its prediction.</summary>
    public void Misses(ReadOnlySpan<double> window, Span<double> misses)
    {
        TensorPrimitives.Subtract(window, _origin, _row);
        TensorPrimitives.Subtract<double>(_row, _means, _row);
        for (var value = 0; value < own; value++)
        {
            misses[value] = PortableSums.Dot(WeightsOf(value), _row);
        }
    }

    /// <summary>The usual size of a value's misses; NaN if it is not known.</summary>
    public double SpreadOf(int value) => _spreads[value];

    /// <summary>The usual level of an input, and its deviation.</summary>
    public (double Mean, double Deviation) LevelOf(int input) => (_origin[input] + _means[input], _scales[input]);

    /// <summary>The smallest meaningful difference of an input.</summary>
    public double ResolutionOf(int input) =>
        SensorStep.Near(double.Hypot(_origin[input] + _moments.Mean(input), _moments.Deviation(input)));

    /// <summary>The weights of all inputs in the miss of a value. Its own weight is 1.</summary>
    public ReadOnlySpan<double> WeightsOf(int value) => _weights.AsSpan(value * inputs, inputs);

    /// <summary>Notes a window for the end of the day.</summary>
    /// <param name="isUsual">True if the window is known not to be a fault, however far it is.</param>
    public void Note(ReadOnlySpan<double> window, bool isUsual)
    {
        if (_moments.Count == 0)
        {
            // Sums of products lose precision if the numbers are large compared with their changes.
            window.CopyTo(_origin);
        }

        TensorPrimitives.Subtract(window, _origin, _row);
        for (var input = 0; _days >= DaysBeforeCut && !isUsual && input < inputs; input++)
        {
            var most = MaxDeviations * _scales[input];
            _row[input] = Math.Min(Math.Max(_row[input], _means[input] - most), _means[input] + most);
        }

        _moments.Add(_row);
    }

    /// <summary>Learns from all windows so far.</summary>
    /// <param name="least">The smallest meaningful deviation of each input; NaN for one that is left out.</param>
    public void Fit(double[] least)
    {
        for (var input = 0; input < inputs; input++)
        {
            _means[input] = _moments.Mean(input);
            _scales[input] = double.IsNaN(least[input]) ? 1 : _moments.Deviation(input) + least[input];
        }

        var inverse = Cholesky.Inverse(inputs, (i, j) => i == j ? 1 + Ridge
            : double.IsNaN(least[i] + least[j]) ? 0
            : _moments.Covariance(i, j) / (_scales[i] * _scales[j]));
        for (var at = 0; at < _weights.Length; at++)
        {
            var value = at / inputs;
            _weights[at] = inverse[at] / inverse[(value * inputs) + value] * _scales[value] / _scales[at % inputs];
        }

        for (var value = 0; value < own; value++)
        {
            _spreads[value] = double.IsNaN(least[value]) ? double.NaN : _scales[value] / Math.Sqrt(inverse[(value * inputs) + value]);
        }
    }

    /// <summary>Counts the day, and lowers the weight of all windows so far.</summary>
    public void EndDay()
    {
        _days++;
        _moments.Fade(Fade);
    }

    /// <summary>The variance of a value's misses over the windows that the model has learned.</summary>
    public double MissVariance(int value)
    {
        var weights = WeightsOf(value).ToArray();
        return Math.Max(0, weights.Index().Sum(i => weights.Index().Sum(j => i.Item * j.Item * _moments.Covariance(i.Index, j.Index))));
    }

    /// <summary>The other inputs from which a value is predicted, the most important first.</summary>
    public IEnumerable<int> Sources(int value) =>
        from input in Enumerable.Range(0, inputs)
        let weight = Math.Abs(_weights[(value * inputs) + input]) * _scales[input]
        where input != value && weight > 0
        orderby weight descending
        select input;

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _days);
        _moments.Walk(state);
        state.Numbers<double>(_origin);
        state.Numbers<double>(_means);
        state.Numbers<double>(_scales);
        state.Numbers<double>(_weights);
        state.Numbers<double>(state.Version >= DailyChecks.WithFar ? _spreads : []);
    }
}
