using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>How the learning rate falls from round to round. The first round has the whole rate.</summary>
/// <param name="Factor">Each round has this share of the rate before it, in (0, 1]; null to follow half a cosine over all rounds.</param>
public sealed record LearningRateDecay(double? Factor)
{
    /// <summary>The value of <c>training.learningRateDecay</c> for the cosine.</summary>
    internal const string Cosine = "cosine";

    // A rate of zero would divide SCAFFOLD's correction by zero.
    private const double LeastShare = 1e-12;

    /// <summary>The share of the learning rate in a round, counted from 1. It is above 0.</summary>
    /// <param name="round">The round.</param>
    /// <param name="count">The job's number of rounds.</param>
    public double ShareIn(int round, int count)
    {
        var before = Math.Clamp(round, 1, count) - 1;
        return Math.Max(LeastShare, Factor is { } factor ? Math.Pow(factor, before) : (1 + Math.Cos(Math.PI * before / count)) / 2);
    }

    /// <summary>The value as a job file has it.</summary>
    public override string ToString() => Factor?.ToString("R", CultureInfo.InvariantCulture) ?? Cosine;
}
