using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>Repeats stored rows at the end of a recording, if a site has many rows of a class that it has not learned.</summary>
/// <remarks>A recording may end soon after its fault. The site could then neither recognise the fault nor help with it.</remarks>
internal static class Practice
{
    // Some classes cannot be told apart, and further steps would only fit the stored rows.
    private const int MaxSteps = 100;
    private const double GoodRecall = 0.9;
    private const ulong RandomStream = 6;

    // Practice begins if a site could not help with a class under the default rules.
    private static readonly DirectorySettings s_rules = new();

    /// <summary>Calls <paramref name="step"/> with batches of stored rows, and returns their number.</summary>
    public static int Run(ExampleStore stored, ClassRecall recall, int batchRows, SiteSetup setup, Action<Batch> step)
    {
        int[] stocked = [.. stored.Classes.Where(label => stored.Seen(label) >= s_rules.LeastCount)];
        var random = new PortableRandom(setup.Seed, RandomStream);
        var samples = new float[batchRows * setup.RowSize];
        var labels = new int[batchRows];
        var steps = 0;
        while (IsAnyBelow(steps == 0 ? s_rules.LeastRecall : GoodRecall) && steps < MaxSteps)
        {
            for (var end = steps + ClassRecall.MeasureEvery; steps < end; steps++)
            {
                stored.Draw(batchRows, random, samples, labels);
                step(new Batch(samples, labels));
            }
        }

        return steps;

        bool IsAnyBelow(double goal)
        {
            recall.Measure(stored, stocked);
            return stocked.Any(label => recall.Values[label] < goal);
        }
    }
}
