using System.Numerics.Tensors;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>
/// A window over the same range of values in all updates. It uses doubles, so sums and distances of floats neither overflow nor lose
/// digits.
/// </summary>
internal sealed class UpdateTile
{
    private const int Width = 1024;

    private readonly IUpdateRows _rows;
    private readonly double[][] _values;
    private readonly float[] _raw;

    public UpdateTile(IUpdateRows rows, int resultLength, int minimumCount)
    {
        if (rows.Count < minimumCount)
        {
            throw new ArgumentException(
                $"{rows.Count} updates; this rule needs {minimumCount} or more: lower the assumed number of attackers or raise the quorum",
                nameof(rows)
            );
        }

        ArgumentOutOfRangeException.ThrowIfNotEqual(resultLength, rows.Length, nameof(resultLength));
        var width = Math.Min(Width, rows.Length);
        _rows = rows;
        _raw = new float[width];
        _values = [.. Enumerable.Range(0, rows.Count).Select(_ => new double[width])];
    }

    /// <summary>The index of the window's first value.</summary>
    public int Offset { get; private set; }

    /// <summary>Values of each row in the window.</summary>
    public int Length { get; private set; }

    /// <summary>
    /// Moves the window to the next range. Returns false after the last range; the next call then starts again at the first.
    /// </summary>
    /// <exception cref="ArgumentException">A value is not finite.</exception>
    public bool MoveNext()
    {
        Offset += Length;
        Length = Math.Min(_raw.Length, _rows.Length - Offset);
        if (Length <= 0)
        {
            Offset = 0;
            Length = 0;
            return false;
        }

        for (var row = 0; row < _values.Length; row++)
        {
            var raw = _raw.AsSpan(0, Length);
            _rows.Read(row, Offset, raw);
            RequireFinite(raw, row);
            TensorPrimitives.ConvertChecked<float, double>(raw, _values[row]);
        }

        return true;
    }

    /// <summary>The window's values of one update; may be overwritten until the next move.</summary>
    public Span<double> this[int row] => _values[row].AsSpan(0, Length);

    /// <summary>
    /// Puts every column of the first <paramref name="count"/> rows into ascending order, by exchanges of whole rows: Batcher's merge
    /// exchange.
    /// </summary>
    /// <remarks>
    /// The comparisons do not depend on the data, so each is two vector operations over the width of the tile. Knuth, TAOCP 3, 5.2.2,
    /// algorithm M.
    /// </remarks>
    public void SortColumns(int count)
    {
        Span<double> lower = stackalloc double[Width];
        lower = lower[..Length];
        var top = count < 2 ? 0 : 1 << int.Log2(count - 1);
        for (var p = top; p > 0; p >>= 1)
        {
            var q = top;
            var r = 0;
            var d = p;
            while (true)
            {
                for (var i = 0; i < count - d; i++)
                {
                    if ((i & p) == r)
                    {
                        TensorPrimitives.Min(this[i], this[i + d], lower);
                        TensorPrimitives.Max(this[i], this[i + d], this[i + d]);
                        lower.CopyTo(this[i]);
                    }
                }

                if (q == p)
                {
                    break;
                }

                d = q - p;
                q = q >> 1;
                r = p;
            }
        }
    }

    /// <summary>
    /// Puts the rows of these updates first, in ascending order of index; the window's other rows are lost until the next move.
    /// </summary>
    public void Keep(ReadOnlySpan<int> ascending)
    {
        for (var i = 0; i < ascending.Length; i++)
        {
            if (ascending[i] != i)
            {
                this[ascending[i]].CopyTo(this[i]);
            }
        }
    }

    /// <summary>Writes the mean of rows [<paramref name="from"/>, <paramref name="to"/>).</summary>
    public void Mean(int from, int to, Span<float> result)
    {
        var sum = this[from];
        for (var row = from + 1; row < to; row++)
        {
            TensorPrimitives.Add(sum, this[row], sum);
        }

        TensorPrimitives.Divide(sum, to - from, sum);
        TensorPrimitives.ConvertSaturating<double, float>(sum, result.Slice(Offset, Length));
    }

    /// <summary>Computes Σ factorᵢ · updateᵢ over the window. The result overwrites the first row.</summary>
    public ReadOnlySpan<double> Sum(ReadOnlySpan<double> factors)
    {
        var sum = this[0];
        TensorPrimitives.Multiply(sum, factors[0], sum);
        for (var row = 1; row < factors.Length; row++)
        {
            TensorPrimitives.MultiplyAdd(this[row], factors[row], sum, sum);
        }

        return sum;
    }

    private static void RequireFinite(ReadOnlySpan<float> update, int row)
    {
        if (!TensorPrimitives.IsFiniteAll(update))
        {
            throw new ArgumentException($"update {row} holds a value that is not finite; refuse it before aggregation", nameof(update));
        }
    }
}
