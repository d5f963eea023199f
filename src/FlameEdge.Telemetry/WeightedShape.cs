namespace FlameEdge.Telemetry;

/// <summary>Computes the features of samples that are weighted by their duration. Missing values are left out.</summary>
internal sealed class WeightedShape
{
    private const double LeastVariance = 1e-12;
    private readonly (double Value, double Weight)[] _samples;
    private readonly double _total;

    /// <param name="samples">NaN for a missing value.</param>
    /// <param name="weights">The duration of each sample, in seconds.</param>
    public WeightedShape(double[] samples, double[] weights)
    {
        _samples = [.. samples.Zip(weights).Where(static sample => !double.IsNaN(sample.First))];

        // Values that all arrived at the same moment get equal weights.
        if (Array.TrueForAll(_samples, static sample => sample.Weight <= 0))
        {
            _samples = Array.ConvertAll(_samples, static sample => (sample.Value, 1.0));
        }

        _total = _samples.Sum(static sample => sample.Weight);
    }

    /// <summary>A feature by its name; NaN if there is no value.</summary>
    public double Value(string feature) =>
        _samples.Length == 0
            ? double.NaN
            : feature switch
            {
                "mean" => Moment(0, 1),
                "std" => Math.Sqrt(Moment(Value("mean"), 2)),
                "min" => _samples.Min(static sample => sample.Value),
                "max" => _samples.Max(static sample => sample.Value),
                "rms" => Math.Sqrt(Moment(0, 2)),
                "peakToPeak" => Value("max") - Value("min"),
                "kurtosis" => Kurtosis(Value("mean")),
                _ => throw new ArgumentOutOfRangeException(nameof(feature), feature, "no such feature"),
            };

    private double Kurtosis(double mean)
    {
        var variance = Moment(mean, 2);
        return variance < LeastVariance ? 0 : Moment(mean, 4) / (variance * variance);
    }

    // Sums of differences from the first value: a constant then has exactly its value as the mean, and no deviation.
    private double Moment(double around, int power)
    {
        var first = Math.Pow(_samples[0].Value - around, power);
        var moment = first + (_samples.Sum(sample => sample.Weight * (Math.Pow(sample.Value - around, power) - first)) / _total);
        return power % 2 == 0 ? Math.Max(0, moment) : moment;
    }
}
