namespace FlameEdge.Live.Detecting.Daily;

/// <summary>
/// Measures how far and how long a value has been above or below its prediction. It is a two-sided CUSUM of the misses, which are the
/// prediction errors.
/// </summary>
/// <seealso href="https://en.wikipedia.org/wiki/CUSUM"/>
internal struct MissSum
{
    /// <summary>A miss of less than this many deviations lowers the sums.</summary>
    public const double Slack = 2;

    /// <summary>The other values explain a value if its misses vary by less than this part of its own deviation.</summary>
    public const double ExplainedBelow = 0.7;

    // A single outlier counts as at most this many deviations.
    private const double MaxDeviations = 4;

    private const double Fade = 1 - (1.0 / LimitRule.MaxDays);
    private double _count;
    private double _sum;
    private double _squares;
    private double _above;
    private double _below;

    /// <summary>The mean of the misses until the last day's end.</summary>
    public double Mean { get; private set; }

    /// <summary>The deviation of the misses; 0 if the other values do not explain this value.</summary>
    public double Deviation { get; private set; }

    /// <summary>The larger of both sums.</summary>
    public readonly double Highest => Math.Max(_above, _below);

    /// <summary>Starts with the misses of the windows that a model has learned, whose mean is 0.</summary>
    public static MissSum Of(double count, double variance) => new() { _count = count, _squares = count * variance };

    /// <summary>A miss in deviations; 0 for a value that is not explained.</summary>
    public readonly double Distance(double miss) => Deviation > 0 ? (miss - Mean) / Deviation : 0;

    /// <summary>Adds a miss.</summary>
    /// <param name="miss">The value minus its prediction.</param>
    /// <param name="weight">The window's time, in units of 6 hours.</param>
    /// <param name="most">The sums stop here, so that an alarm ends soon after its cause.</param>
    public void Add(double miss, double weight, double most)
    {
        var distance = Math.Clamp(Distance(miss), -MaxDeviations, MaxDeviations);
        _above = Math.Min(Math.Max(_above + ((distance - Slack) * weight), 0), most);
        _below = Math.Min(Math.Max(_below + ((-distance - Slack) * weight), 0), most);
    }

    /// <summary>Sets both sums back to zero.</summary>
    public void Clear() => (_above, _below) = (0, 0);

    /// <summary>Notes a miss for the end of the day.</summary>
    public void Note(double miss)
    {
        _count++;
        _sum += miss;
        _squares += miss * miss;
    }

    /// <summary>Learns the day.</summary>
    /// <param name="valueDeviation">The deviation of the value itself.</param>
    /// <param name="least">The smallest meaningful deviation; NaN for a value that is left out.</param>
    public void EndDay(double valueDeviation, double least)
    {
        Mean = _sum / _count;
        var deviation = Math.Sqrt(Math.Max(0, (_squares / _count) - (Mean * Mean)));
        Deviation = deviation < ExplainedBelow * valueDeviation && least > 0 ? Math.Max(deviation, least) : 0;
        _count *= Fade;
        _sum *= Fade;
        _squares *= Fade;
    }
}
