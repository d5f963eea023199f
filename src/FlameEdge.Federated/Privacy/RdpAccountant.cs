namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Computes the privacy that rounds have spent. It adds the Rényi divergences of the sampled Gaussian over steps, and converts them to (ε,
/// δ) at the best order.
/// </summary>
/// <remarks>
/// Each step includes every client independently with probability q (Poisson sampling). Neighbouring datasets differ by one added or
/// removed client. The noise on the sum is σ times the clipping norm. Immutable and thread-safe.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1908.10530">Mironov, Talwar and Zhang 2019, section 3.3</seealso>
internal sealed class RdpAccountant
{
    // Below this noise, the integral takes millions of steps, so the bound without sampling is used. It holds for every rate, and its ε
    // above 200 gives no protection anyway.
    private const double LeastSampledNoise = 0.05;
    private readonly double[] _orders;
    private readonly double[] _perStep;

    // The divergences of earlier steps with any rate and noise; null for none.
    private readonly double[]? _earlier;

    /// <param name="samplingRate">q, in [0, 1].</param>
    /// <param name="noiseMultiplier">σ, above 0.</param>
    /// <param name="orders">Orders α to try, above 1; null for <see cref="DefaultOrders"/>. More orders can only lower ε.</param>
    public RdpAccountant(double samplingRate, double noiseMultiplier, IReadOnlyList<double>? orders = null)
    {
        _orders = [.. orders ?? DefaultOrders];
        ArgumentOutOfRangeException.ThrowIfZero(_orders.Length, nameof(orders));
        _perStep = [.. _orders.Select(order => Divergence(samplingRate, noiseMultiplier, order))];
    }

    private RdpAccountant(RdpAccountant steps, double[] earlier)
    {
        _orders = steps._orders;
        _perStep = steps._perStep;
        _earlier = earlier;
    }

    /// <summary>The default Rényi orders: 1.1 to 10.9 in steps of 0.1, 11 to 64 in steps of 1, and eight more up to 1024.</summary>
    public static IReadOnlyList<double> DefaultOrders { get; } =
    [
        .. Enumerable.Range(11, 99).Select(tenths => tenths / 10.0),
        .. Enumerable.Range(11, 54).Select(order => (double)order),
        80,
        96,
        128,
        192,
        256,
        384,
        512,
        1024,
    ];

    /// <summary>
    /// The Rényi divergence of order α of one step: ln A / (α − 1). For noise below 0.05, it returns the upper bound for q = 1.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">q is not in [0, 1], σ not above 0, or α not above 1.</exception>
    public static double Divergence(double samplingRate, double noiseMultiplier, double order)
    {
        if (samplingRate is not (>= 0 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(samplingRate), samplingRate, "must be in [0, 1]");
        }

        if (!(noiseMultiplier > 0) || !double.IsFinite(noiseMultiplier))
        {
            throw new ArgumentOutOfRangeException(nameof(noiseMultiplier), noiseMultiplier, "must be above 0 and finite");
        }

        if (!(order > 1) || !double.IsFinite(order))
        {
            throw new ArgumentOutOfRangeException(nameof(order), order, "must be above 1 and finite");
        }

        return samplingRate switch
        {
            0 => 0,
            1 => Unsampled(),
            _ when noiseMultiplier < LeastSampledNoise => Unsampled(),
            _ => SampledGaussian.LogMoment(samplingRate, noiseMultiplier, order) / (order - 1),
        };

        double Unsampled() => order / (2 * noiseMultiplier * noiseMultiplier);
    }

    /// <summary>ε after that many steps at this δ, and the order that gives it.</summary>
    /// <param name="steps">At least 0.</param>
    /// <param name="delta">In (0, 1).</param>
    /// <param name="conversion">The conversion to (ε, δ). The improved one is equally valid and gives a smaller ε.</param>
    public (double Epsilon, double Order) Epsilon(long steps, double delta, RdpConversion conversion = RdpConversion.Improved)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(steps);
        if (delta is not (> 0 and < 1))
        {
            throw new ArgumentOutOfRangeException(nameof(delta), delta, "must be in (0, 1)");
        }

        var best = (Epsilon: double.PositiveInfinity, Order: _orders[0]);
        for (var i = 0; i < _orders.Length; i++)
        {
            var order = _orders[i];
            var divergence = (steps * _perStep[i]) + (_earlier?[i] ?? 0);
            var epsilon =
                conversion == RdpConversion.Classic
                    ? divergence - (Math.Log(delta) / (order - 1))
                    : divergence + Math.Log((order - 1) / order) - ((Math.Log(delta) + Math.Log(order)) / (order - 1));
            if (epsilon < best.Epsilon)
            {
                best = (epsilon, order);
            }
        }

        // Without a release nothing is spent, although the conversion would give more than 0.
        return steps == 0 && _earlier is null ? (0, best.Order) : best with { Epsilon = Math.Max(0, best.Epsilon) };
    }

    /// <summary>The largest number of steps that fits the budget; 0 if not even one fits. Training must stop after it.</summary>
    /// <param name="epsilon">The budget, at least 0.</param>
    /// <param name="delta">In (0, 1).</param>
    /// <param name="conversion">The conversion that the budget refers to.</param>
    public long LargestSteps(double epsilon, double delta, RdpConversion conversion = RdpConversion.Improved)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(epsilon);
        var fits = 0L;
        var fails = 1L;
        while (Epsilon(fails, delta, conversion).Epsilon <= epsilon)
        {
            if (fails >= long.MaxValue / 4)
            {
                return long.MaxValue; // No privacy is ever spent, as with q = 0.
            }

            fits = fails;
            fails = fails * 2;
        }

        while (fails - fits > 1)
        {
            var middle = fits + ((fails - fits) / 2);
            (fits, fails) = Epsilon(middle, delta, conversion).Epsilon <= epsilon ? (middle, fails) : (fits, middle);
        }

        return fits;
    }

    /// <summary>An accountant whose steps come after these earlier ones. Divergences of the same order add up.</summary>
    internal RdpAccountant After(IEnumerable<(double Rate, double Noise, long Steps)> earlier) =>
        new(this, [.. _orders.Select(order => earlier.Sum(one => one.Steps * Divergence(one.Rate, one.Noise, order)))]);
}
