using System.Numerics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Finds features that exclude each other, because one needs a trait that the other breaks, on one channel or in the whole job.
/// </summary>
internal static class Compatibility
{
    private static readonly Dictionary<Traits, string> s_phrases = new()
    {
        [Traits.OwnUpdates] = "an update of its own from every trainer",
        [Traits.ReadableUpdates] = "an aggregator that can read single updates",
        [Traits.CommonRounds] = "rounds that begin and end together",
        [Traits.LastModel] = "workers that hold the model of the round before",
        [Traits.SameMembers] = "members that stay the same during a round",
        [Traits.PlainUpdates] = "updates that are changes of the model and nothing else",
        [Traits.SilentClients] = "trainers that send only their weighted change",
        [Traits.PlainMean] = "a next model that is made of the plain mean",
        [Traits.SharedTensors] = "all tensors to be shared",
        [Traits.KnownLosses] = "trainers that report their losses",
        [Traits.SameRows] = "trainers that train on the same rows in each round",
        [Traits.OneChooser] = "to be the only one that chooses who takes part",
        [Traits.AllValues] = "all values of an update",
        [Traits.UncodedUpdates] = "updates that go up without a codec",
        [Traits.AllDrawn] = "a round that counts every drawn trainer",
        [Traits.Classes] = "labels that are classes",
    };

    /// <summary>Reports each conflicting pair once, at the feature that comes first in the list.</summary>
    public static void Check(IReadOnlyList<FeatureTraits> features, SpecProblems problems)
    {
        for (var first = 0; first < features.Count; first++)
        {
            for (var second = first + 1; second < features.Count; second++)
            {
                var one = features[first];
                var other = features[second];
                if (Overlap(one.On, other.On) && (Conflict(one, other) ?? Conflict(other, one)) is { } conflict)
                {
                    var alternative = one.Alternative ?? other.Alternative;
                    problems.Add(one.At, $"{conflict}; remove one of them{(alternative is null ? "" : $", or use {alternative}")}");
                }
            }
        }
    }

    private static bool Overlap(IReadOnlyList<ChannelDraft>? one, IReadOnlyList<ChannelDraft>? other) =>
        one is null || other is null || one.Intersect(other).Any();

    private static string? Conflict(FeatureTraits needing, FeatureTraits breaking) =>
        (needing.Needs & breaking.Breaks) is var missing and not Traits.None
            ? $"{needing.Name} needs {s_phrases[(Traits)(1 << BitOperations.TrailingZeroCount((int)missing))]}, which {breaking.Name} prevents"
            : null;
}
