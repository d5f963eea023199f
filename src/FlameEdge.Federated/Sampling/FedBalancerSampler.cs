using FlameEdge.Models;

namespace FlameEdge.Federated.Sampling;

/// <summary>The client's side of FedBalancer. It chooses as many samples as fit the deadline, and prefers those with a high loss.</summary>
/// <seealso href="https://arxiv.org/abs/2201.01601">Shin et al. 2022, algorithm 1</seealso>
internal static class FedBalancerSampler
{
    /// <summary>The number of samples on which a client can train all epochs before its deadline.</summary>
    /// <param name="deadline">The time left until the deadline.</param>
    /// <param name="transfer">The part of that time that transfers need.</param>
    /// <param name="secondsPerSample">
    /// The time for one sample in one epoch; above 0. It is often below the resolution of a <see cref="TimeSpan"/>.
    /// </param>
    /// <param name="epochs">At least 1.</param>
    public static int Trainable(TimeSpan deadline, TimeSpan transfer, double secondsPerSample, int epochs)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(secondsPerSample);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(epochs);
        return deadline <= transfer ? 0 : (int)Math.Min(int.MaxValue, (deadline - transfer).TotalSeconds / (secondsPerSample * epochs));
    }

    /// <summary>
    /// Returns the ascending indices of the chosen samples. If all samples are trainable, all are chosen. Otherwise it chooses L =
    /// max(trainable, samples at or above the threshold). A share p of L is drawn at random from the samples at or above the threshold, as
    /// far as they suffice. The rest is drawn from those below.
    /// </summary>
    /// <param name="losses">The last known loss of each sample.</param>
    /// <param name="threshold">The server's loss threshold.</param>
    /// <param name="trainable">How many can be trained before the deadline.</param>
    /// <param name="hardShare">p, in [0, 1].</param>
    /// <param name="random">Seeded by job, worker and round.</param>
    public static int[] Choose(ReadOnlySpan<float> losses, double threshold, int trainable, double hardShare, PortableRandom random)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(trainable);
        if (hardShare is not (>= 0 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(hardShare), hardShare, "must be in [0, 1]");
        }

        if (trainable >= losses.Length)
        {
            return [.. Enumerable.Range(0, losses.Length)];
        }

        var hard = new List<int>();
        var easy = new List<int>();
        for (var i = 0; i < losses.Length; i++)
        {
            (losses[i] >= threshold ? hard : easy).Add(i);
        }

        var length = Math.Max(trainable, hard.Count);
        var fromHard = Math.Min((int)Math.Round(length * hardShare), hard.Count);

        // Easy samples may be too few for their share; hard ones then take their place.
        fromHard = Math.Max(fromHard, length - easy.Count);
        return [.. Draw(hard, fromHard, random).Concat(Draw(easy, length - fromHard, random)).Order()];
    }

    private static IEnumerable<int> Draw(List<int> samples, int count, PortableRandom random)
    {
        int[] order = [.. samples];
        random.Shuffle(order);
        return order.Take(count);
    }
}
