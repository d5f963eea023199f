using FlameEdge.Models;

namespace FlameEdge.Collaborative.Streams;

/// <summary>Turns a batch from a stretch of one class into a batch in which all known classes have the same share.</summary>
/// <remarks>
/// Real faults last, so a class comes for many batches and then stays away. A network that learns such batches forgets the other classes.
/// A specialist that is judged on them has no gain after its fault, and only losses.
/// </remarks>
/// <param name="stored">The rows that fill the shares.</param>
/// <param name="seed">The site's seed.</param>
internal sealed class BalancedBatches(ExampleStore stored, ulong seed)
{
    // Shuffled rows of three or more classes hardly ever give one class more of a batch.
    private const double LargestShare = 0.75;
    private const ulong RandomStream = 5;

    /// <summary>Returns a balanced batch of the same size, or null for a mixed batch. Call it before the rows are stored.</summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="labels">[rows].</param>
    /// <param name="number">The batch's number. It seeds the draws, so a restart needs no stored state.</param>
    public Batch? Of(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, long number)
    {
        var fresh = labels.ToArray().Index().GroupBy(static row => row.Item).ToDictionary(static rows => rows.Key, RowsOf);
        int[] classes = [.. stored.Classes.Union(fresh.Keys).Order()];
        if (classes.Length < 2 || labels.IsEmpty || !IsOneSided(fresh, labels.Length, classes.Length))
        {
            return null;
        }

        var random = new PortableRandom(seed, RandomStream, (ulong)number);
        random.Shuffle(classes);
        var width = samples.Length / labels.Length;
        var balanced = new float[samples.Length];
        var balancedLabels = new int[labels.Length];
        for (var place = 0; place < labels.Length; place++)
        {
            var label = balancedLabels[place] = classes[place % classes.Length];
            var turn = place / classes.Length;
            var rows = fresh.GetValueOrDefault(label, []);
            var older = stored.Rows(label);
            var row =
                turn < rows.Length || older.Count == 0
                    ? samples.Span.Slice(rows[turn % rows.Length] * width, width)
                    : older[random.Below(older.Count)];
            row.CopyTo(balanced.AsSpan(place * width));
        }

        return new Batch(balanced, balancedLabels);
    }

    private static int[] RowsOf(IGrouping<int, (int Index, int Label)> rows) => [.. rows.Select(static row => row.Index)];

    private static bool IsOneSided(Dictionary<int, int[]> fresh, int rows, int knownClasses) =>
        fresh.Values.Any(ofClass => ofClass.Length > LargestShare * rows) || 2 * fresh.Count < Math.Min(knownClasses, rows / 2);
}
