using System.Numerics.Tensors;
using FlameEdge.Collaborative.Bench;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>FedAvg of the five sites in memory. The target answers with the model of the last round.</summary>
/// <remarks>
/// A round ends just before the change, which is the best case. Until then, the other sites learn three times as much as the target.
/// </remarks>
internal static class PaperFederation
{
    private static readonly int[] s_periods = [150, 50, 25, 10, 5, 1];

    /// <summary>The most batches between rounds with which half of the seeds recover as soon as with Canoe; otherwise null.</summary>
    public static int? RarestPeriod(PaperModel model, float rate, IReadOnlyList<(PaperStream Stream, PaperSeed Canoe)> seeds) =>
        s_periods.Cast<int?>().FirstOrDefault(period => Half(seeds, seed => Recovers(model, seed.Stream, seed.Canoe, rate, period!.Value)));

    // Stops as soon as the answer is certain.
    private static bool Half<T>(IReadOnlyList<T> seeds, Func<T, bool> succeeds)
    {
        List<bool> results = [];
        foreach (var some in seeds.Chunk(Environment.ProcessorCount))
        {
            results.AddRange(some.AsParallel().Select(succeeds));
            if (2 * results.Count(static result => result) >= seeds.Count || 2 * results.Count(static result => !result) > seeds.Count)
            {
                break;
            }
        }

        return 2 * results.Count(static result => result) >= seeds.Count;
    }

    private static bool Recovers(PaperModel model, PaperStream stream, PaperSeed canoe, float rate, int period)
    {
        const int InRow = 3;
        const int Lead = PaperStream.HelperBatches / PaperStream.TargetBatches;
        var sites = Enumerable
            .Range(0, PaperStream.Sites)
            .Select(site => new PaperSite(model, stream, site, PaperSite.Alone(rate)))
            .ToList();
        var last = PaperStream.TargetBatches + Math.Min(PaperStream.ChangedBatches, canoe.BatchesOf(canoe.Helped) + InRow - 1);
        List<double> curve = [];
        var accuracy = 0.0;
        for (var batch = 1; batch <= last; batch++)
        {
            sites[0].Learn();
            var before = Math.Min(batch, PaperStream.TargetBatches);
            sites[1..].ForEach(site => site.LearnUntil((Lead * before) + batch - before));
            if (batch % period == 0)
            {
                Average(sites);
                accuracy = batch >= PaperStream.TargetBatches ? sites[0].Score() : 0;
            }

            if (batch > PaperStream.TargetBatches)
            {
                curve.Add(accuracy);
            }
        }

        sites.ForEach(static site => site.Dispose());
        return Measures.BatchesTo(canoe.Goal, curve, InRow) <= curve.Count;
    }

    private static void Average(List<PaperSite> sites)
    {
        var mean = new float[sites[0].Network.Parameters.Length];
        sites.ForEach(site => TensorPrimitives.MultiplyAdd(site.Network.Parameters, 1f / sites.Count, mean, mean));
        sites.ForEach(site => site.Network.Load(mean));
    }
}
