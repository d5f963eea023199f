using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Data;

/// <summary>Finds held-out samples that are almost the same as a learned one, such as further shots of one part.</summary>
/// <remarks>Pictures of a production line are all alike. So a copy is a sample that is much nearer than the others are.</remarks>
internal static class NearCopies
{
    /// <summary>The most values of a sketch.</summary>
    public const int SketchValues = Side * Side;

    private const int Side = 16;

    // The time then grows only with the learned rows.
    private const int MaxCompared = 200;

    // A copy's squared distance is at most this share of the twelfth nearest row's. That finds up to eleven shots of a part.
    private const int Neighbours = 12;
    private const float ShareOfNeighbours = 0.15f;

    // Or it is at most this share of the mean over all rows. That finds the frames of a film.
    private const float ShareOfAll = 0.01f;

    /// <summary>Counts the compared rows, and those whose nearest learned row is a copy with their class.</summary>
    public static (int Compared, int Copies) Count(RowTable table, int[] learned, int[] held)
    {
        var count = learned.Length == 0 ? 0 : Math.Min(held.Length, MaxCompared);
        var compared = Enumerable
            .Range(0, count)
            .Select(at => held[(long)at * held.Length / count])
            .Select(row => table.SketchOf(row) is { } sketch ? new Nearest(sketch, table.Labels[row], learned.Length) : null)
            .OfType<Nearest>()
            .ToList();
        foreach (var row in compared.Count == 0 ? [] : learned)
        {
            ReadingBudget.Current.ThrowIfStopped();
            var sketch = table.SketchOf(row);
            compared.ForEach(nearest => nearest.Add(sketch, table.Labels[row]));
        }

        return (compared.Count, compared.Count(static nearest => nearest.IsCopy));
    }

    /// <summary>The means of blocks over all planes, with the mean 0 and the length 1. So the exposure changes nothing.</summary>
    /// <param name="values">[planes, height, width]</param>
    public static float[] SketchOf<T>(ReadOnlySpan<T> values, int height, int width)
        where T : System.Numerics.INumber<T>
    {
        var down = Math.Min(height, Side);
        var across = Math.Min(width, SketchValues / down);
        var sums = new double[down * across];
        var counts = new int[sums.Length];
        var columns = Enumerable.Range(0, width).Select(x => (int)((long)x * across / width)).ToArray();
        for (var line = 0; line < values.Length / width; line++)
        {
            var first = line % height * down / height * across;
            for (var x = 0; x < width; x++)
            {
                sums[first + columns[x]] += double.CreateTruncating(values[(line * width) + x]);
                counts[first + columns[x]]++;
            }
        }

        double[] means = [.. sums.Zip(counts, static (sum, count) => sum / count)];
        TensorPrimitives.Subtract(means, means.Average(), means);
        var length = PortableSums.Norm<double>(means);
        return Array.ConvertAll(means, mean => length > 0 && double.IsFinite(length) ? (float)(mean / length) : 0);
    }

    private sealed class Nearest(float[] sketch, int label, int learned)
    {
        private readonly float[] _distances = [.. Enumerable.Repeat(float.MaxValue, Math.Clamp(learned / 2, 1, Neighbours))];
        private double _sum;
        private bool _hasLabel;

        public bool IsCopy => _hasLabel && _distances[0] < Math.Max(ShareOfNeighbours * _distances[^1], ShareOfAll * _sum / learned);

        public void Add(ReadOnlySpan<float> other, int otherLabel)
        {
            var apart = PortableSums.Distance(sketch, other);
            var distance = apart * apart;
            _sum += distance;
            _hasLabel = distance < _distances[0] ? otherLabel == label : _hasLabel;
            if (distance < _distances[^1])
            {
                _distances[^1] = distance;
                Array.Sort(_distances);
            }
        }
    }
}
