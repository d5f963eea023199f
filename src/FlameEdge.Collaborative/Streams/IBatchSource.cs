using System.Numerics.Tensors;

namespace FlameEdge.Collaborative.Streams;

/// <summary>Provides a site's rows in batches. The order is the same after a restart.</summary>
public interface IBatchSource
{
    /// <summary>Names of the classes, in the order of the labels.</summary>
    IReadOnlyList<string> Classes { get; }

    /// <summary>Dimensions of one row.</summary>
    IReadOnlyList<int> SampleShape { get; }

    /// <summary>The number of batches that the site learns, as fast as possible, before it asks for help.</summary>
    int WarmUp { get; }

    /// <summary>The total number of batches, including the warm-up; null for an endless stream.</summary>
    long? Length { get; }

    /// <summary>True if the site may ask for help from this batch on.</summary>
    bool MayAsk(long index);

    /// <summary>The batch at <paramref name="index"/>, counted from 0 with the warm-up.</summary>
    Batch At(long index);

    /// <summary>
    /// Returns the rows and classes on which the site is scored after the batch at <paramref name="index"/>, or null if there are none.
    /// </summary>
    TestRows? Test(long index);
}

/// <summary>Rows with their labels.</summary>
/// <param name="Samples">[rows, features].</param>
/// <param name="Labels">[rows]: classes, or regions of the values.</param>
/// <param name="Values">[rows]; empty if the labels are classes.</param>
public readonly record struct Batch(ReadOnlyMemory<float> Samples, ReadOnlyMemory<int> Labels, ReadOnlyMemory<float> Values = default);

/// <summary>Rows that a site is scored on.</summary>
/// <param name="Samples">[rows, features].</param>
/// <param name="Labels">[rows].</param>
/// <param name="Present">The classes that are scored.</param>
public sealed record TestRows(ReadOnlyMemory<float> Samples, IReadOnlyList<int> Labels, IReadOnlyList<int> Present)
{
    /// <summary>The true values, [rows]. Empty if the labels are classes.</summary>
    public IReadOnlyList<float> Values { get; init; } = [];

    /// <summary>
    /// Returns the mean absolute error of <paramref name="predicted"/> [rows], averaged over the scored regions. Regions without a row are
    /// left out.
    /// </summary>
    public double Error(float[] predicted) =>
        Enumerable
            .Range(0, Labels.Count)
            .GroupBy(row => Labels[row])
            .Where(rows => Present.Contains(rows.Key))
            .Average(rows => rows.Average(row => Math.Abs((double)predicted[row] - Values[row])));

    /// <summary>
    /// Returns the mean recall of <paramref name="logits"/> [rows, classes] over the scored classes. Classes without a row are left out.
    /// </summary>
    public double Accuracy(float[] logits, int classes)
    {
        var seen = new int[classes];
        var right = new int[classes];
        for (var row = 0; row < Labels.Count; row++)
        {
            seen[Labels[row]]++;
            right[Labels[row]] += TensorPrimitives.IndexOfMax<float>(logits.AsSpan(row * classes, classes)) == Labels[row] ? 1 : 0;
        }

        return Present.Where(label => seen[label] > 0).Average(label => (double)right[label] / seen[label]);
    }
}
