using System.Numerics.Tensors;
using FlameEdge.Federated.Aggregation.Robust;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Differentially private averaging. Every update is clipped to norm S, and each value of the sum gets Gaussian noise of deviation z S. The
/// sum is divided by the number of counted or expected clients. Each client has the same weight, regardless of its samples.
/// </summary>
/// <remarks>
/// All values of an update are clipped and noised together, including the model's buffers, because a running statistic also reveals data.
/// Noise added by the server needs a trusted server. Noise added in shares by the clients needs single updates
/// to stay hidden, as with secure aggregation. Immutable.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1710.06963">McMahan et al. 2018, algorithm 1 with w_k = 1</seealso>
internal sealed class DpFedAvg
{
    /// <param name="clip">S, above 0: longer updates are scaled down to it.</param>
    /// <param name="noiseMultiplier">z, at least 0; 0 clips only and gives no privacy.</param>
    public DpFedAvg(double clip, double noiseMultiplier)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(clip);
        ArgumentOutOfRangeException.ThrowIfNegative(noiseMultiplier);
        ClipNorm = clip;
        NoiseMultiplier = noiseMultiplier;
    }

    /// <summary>The clipping norm S.</summary>
    public double ClipNorm { get; }

    /// <summary>The noise multiplier z.</summary>
    public double NoiseMultiplier { get; }

    /// <summary>Deviation of the noise on the sum: z S.</summary>
    public double SumDeviation => ClipNorm * NoiseMultiplier;

    /// <summary>Scales an update down to norm S if it is longer, and returns its original norm.</summary>
    /// <exception cref="ArgumentException">A value is not finite: such an update has no norm to clip.</exception>
    public double Clip(Span<float> update)
    {
        if (!TensorPrimitives.IsFiniteAll<float>(update))
        {
            throw new ArgumentException("an update that is not finite cannot be clipped; refuse it", nameof(update));
        }

        return NormClipping.Clip(update, ClipNorm);
    }

    /// <summary>Adds standard normal values times a deviation. The server applies it to the sum, a client to its clipped update.</summary>
    public static void AddNoise(Span<float> values, ReadOnlySpan<double> noise, double deviation)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(noise.Length, values.Length, nameof(noise));
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = (float)(values[i] + (deviation * noise[i]));
        }
    }
}
