namespace FlameEdge.Onnx.Graphs.Sizes;

/// <summary>A small tensor of sizes. Each operation returns null if its arguments do not fit, or if its result would be large.</summary>
/// <param name="Shape">Its dimensions; empty for a scalar.</param>
/// <param name="Values">Its values in row-major order.</param>
internal sealed record SizeTable(long[] Shape, Size[] Values)
{
    /// <summary>A tensor with more values is data, not sizes.</summary>
    public const int MaxCount = 64;

    private const int MaxAxes = 8;

    /// <summary>The values, if all are known.</summary>
    public long[]? Numbers =>
        Array.TrueForAll(Values, static size => size.Number is not null)
            ? [.. Values.Select(static size => size.Number.GetValueOrDefault())]
            : null;

    /// <summary>A list of sizes.</summary>
    public static SizeTable? Of(Size[] values) => Of([values.Length], index => values[index]);

    /// <summary>A tensor whose values follow from their row-major indices.</summary>
    public static SizeTable? Of(long[] shape, Func<int, Size> value) =>
        shape.Length <= MaxAxes && Array.TrueForAll(shape, static size => size is >= 0 and <= MaxCount) && Count(shape) <= MaxCount
            ? new(shape, [.. Enumerable.Range(0, (int)Count(shape)).Select(value)])
            : null;

    /// <summary>Combines tensors value by value. They have one shape, or a single value.</summary>
    public static SizeTable? Zip(SizeTable[] tables, Func<Size[], Size> combine)
    {
        var shape = (
            Array.Find(tables, static table => table.Values.Length != 1) ?? tables.MaxBy(static table => table.Shape.Length)
        )?.Shape;
        return
            shape is not null
            && Array.TrueForAll(tables, table =>
                table.Shape.SequenceEqual(shape) || (table.Values.Length == 1 && table.Shape.Length <= shape.Length)
            )
            ? Of(shape, index => combine([.. tables.Select(table => table.Values[table.Values.Length == 1 ? 0 : index])]))
            : null;
    }

    /// <summary>Joins tensors along their first axis.</summary>
    public static SizeTable? Concat(SizeTable[] parts)
    {
        if (
            parts is not [{ Shape: [_, .. var rest] }, ..]
            || !Array.TrueForAll(parts, part => part.Shape is [_, .. var own] && own.SequenceEqual(rest))
        )
        {
            return null;
        }

        Size[] values = [.. parts.SelectMany(static part => part.Values)];
        return Of([parts.Sum(static part => part.Shape[0]), .. rest], index => values[index]);
    }

    /// <summary>The same values in another shape, in which one size may be -1 for the remainder.</summary>
    public SizeTable? Reshape(long[] shape)
    {
        var known = Count(shape.Where(static size => size != -1));
        long[] whole = [.. shape.Select(size => size == -1 && known > 0 ? Values.Length / known : size)];
        return Count(whole) == Values.Length ? Of(whole, index => Values[index]) : null;
    }

    /// <summary>Removes axes of size 1; all of them if <paramref name="axes"/> is null.</summary>
    public SizeTable? Squeeze(long[]? axes) =>
        Reshape([.. Shape.Where((size, axis) => axes is null ? size != 1 : !axes.Contains(axis) && !axes.Contains(axis - Shape.Length))]);

    /// <summary>Inserts axes of size 1.</summary>
    public SizeTable? Unsqueeze(long[] axes)
    {
        var rank = Shape.Length + axes.Length;
        var shape = Shape.ToList();
        foreach (var axis in axes.Select(axis => axis < 0 ? axis + rank : axis).Order())
        {
            shape.Insert((int)Math.Clamp(axis, 0, shape.Count), 1);
        }

        return Reshape([.. shape]);
    }

    /// <summary>Swaps the rows and columns of a matrix.</summary>
    public SizeTable? Transpose() =>
        Shape is [var rows, var columns] ? Of([columns, rows], index => Values[(index % rows * columns) + (index / rows)]) : null;

    /// <summary>Takes the rows with these indices. A negative index counts from the end.</summary>
    public SizeTable? Gather(long[] indices, long[] shapeOfIndices)
    {
        if (Shape is not [var rows, .. var rest] || !Array.TrueForAll(indices, index => index >= -rows && index < rows))
        {
            return null;
        }

        var width = Count(rest);
        return Of([.. shapeOfIndices, .. rest], index => Values[((indices[index / width] + rows) % rows * width) + (index % width)]);
    }

    /// <summary>Takes a range of rows, as the operator Slice does.</summary>
    public SizeTable? Slice(long start, long end, long step)
    {
        if (Shape is not [var rows, ..] || step is 0 or < -MaxCount or > MaxCount)
        {
            return null;
        }

        start = start < 0 ? start + rows : start;
        end = end < 0 ? end + rows : end;
        var from = step > 0 ? Math.Clamp(start, 0, rows) : Math.Min(Math.Max(start, 0), rows - 1);
        var to = step > 0 ? Math.Clamp(end, 0, rows) : Math.Clamp(end, -1, rows - 1);
        List<long> indices = [];
        for (var index = from; step > 0 ? index < to : index > to; index += step)
        {
            indices.Add(index);
        }

        return Gather([.. indices], [indices.Count]);
    }

    private static long Count(IEnumerable<long> shape) =>
        (long)Math.Clamp(shape.Aggregate(1.0, static (product, size) => product * size), -1, int.MaxValue);
}
