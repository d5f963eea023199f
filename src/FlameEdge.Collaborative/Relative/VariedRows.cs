using System.Numerics.Tensors;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// Draws training batches for one class: 16 rows of the class, then 16 other rows. All rows are relative to their device.
/// </summary>
/// <param name="Fault">Rows of the class, at least one.</param>
/// <param name="Usual">Usual rows of the same devices, at least one.</param>
/// <param name="Known">Rows of other faults; may be empty.</param>
internal sealed record VariedRows(IReadOnlyList<float[]> Fault, IReadOnlyList<float[]> Usual, IReadOnlyList<float[]> Known)
{
    /// <summary>Rows of a batch. The first half is of the class.</summary>
    public const int Batch = 32;

    private const int Half = Batch / 2;
    private const int Quarter = Batch / 4;
    private const int OfKnown = 4;

    // On another machine a fault is half to twice as large, and moves each value by another factor of about e^±0.5.
    private const double MaxSize = 2;
    private const double LogDeviationOfValue = 0.5;

    // Such variations of a fault mostly keep this cosine with it.
    private const double SameDirection = 0.8;

    /// <summary>Rows of <see cref="ModeDifferences"/>; may be empty. They are not of the class, and they vary its rows.</summary>
    public IReadOnlyList<float[]> HealthyChanges { get; init; } = [];

    /// <summary>Values of a row.</summary>
    public int Width => Fault[0].Length;

    /// <summary>Fills a batch [32, values] with rows as they were measured.</summary>
    public void DrawPlain(Span<float> batch, PortableRandom random)
    {
        for (var row = 0; row < Batch; row++)
        {
            var pool =
                row < Half ? Fault
                : row < Half + Quarter || ChangesFor(row).Count == 0 ? Usual
                : ChangesFor(row);
            Pick(pool, random).CopyTo(batch[(row * Width)..]);
        }
    }

    /// <summary>Fills a batch [32, values] with varied rows that simulate other machines.</summary>
    public void DrawVaried(Span<float> batch, PortableRandom random)
    {
        for (var row = 0; row < Batch; row++)
        {
            var values = batch.Slice(row * Width, Width);
            if (row < Half)
            {
                FaultElsewhere(values, random);
            }
            else if (row < Half + Quarter)
            {
                TensorPrimitives.Multiply(Pick(Usual, random), (float)random.Uniform(1, MaxSize), values);
            }
            else if (row < Half + Quarter + OfKnown && ChangesFor(row).Count > 0)
            {
                TensorPrimitives.Multiply(Pick(ChangesFor(row), random), Size(random), values);
            }
            else
            {
                OtherChange(values, random);
            }
        }
    }

    private static float[] Pick(IReadOnlyList<float[]> rows, PortableRandom random) => rows[random.Below(rows.Count)];

    private static float Size(PortableRandom random) => (float)Math.Pow(MaxSize, random.Uniform(-1, 1));

    // Other faults and healthy changes take turns, so that many rows of one kind do not crowd out the other.
    private IReadOnlyList<float[]> ChangesFor(int row) =>
        HealthyChanges.Count == 0 || (Known.Count > 0 && row % 2 == 0) ? Known : HealthyChanges;

    private void FaultElsewhere(Span<float> values, PortableRandom random)
    {
        foreach (ref var value in values)
        {
            value = MathF.Exp((float)(LogDeviationOfValue * random.Normal()));
        }

        TensorPrimitives.Multiply(values, Pick(Fault, random), values);
        TensorPrimitives.MultiplyAdd(values, Size(random), Pick(Usual, random), values);

        // The fault can come under other conditions than those of its labels.
        if (HealthyChanges.Count > 0)
        {
            TensorPrimitives.MultiplyAdd(Pick(HealthyChanges, random), (float)random.Uniform(-1, 1), values, values);
        }
    }

    // Simulates a different change: as large as the fault, but in other values and directions.
    private void OtherChange(Span<float> values, PortableRandom random)
    {
        var fault = Pick(Fault, random);
        var size = Size(random);
        int[] order = [.. Enumerable.Range(0, Width)];
        random.Shuffle(order);
        for (var value = 0; value < values.Length; value++)
        {
            values[value] = fault[order[value]] * (random.Below(2) == 0 ? size : -size);
        }

        // If a fault moves one of a few values, chance often gives the fault itself. The specialist would then tell both apart by noise.
        // A weaker copy still keeps its threshold away from the usual rows.
        if (PortableSums.Dot(values, fault) > SameDirection * size * PortableSums.Dot(fault, fault))
        {
            TensorPrimitives.Divide(values, (float)MaxSize, values);
        }
    }
}
