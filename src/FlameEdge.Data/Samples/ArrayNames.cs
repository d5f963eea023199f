namespace FlameEdge.Data.Samples;

/// <summary>Finds the arrays of samples and labels in a file that has other names than <c>x</c> and <c>y</c>.</summary>
internal static class ArrayNames
{
    /// <summary>The only arrays that fit; null if there is a choice. Of a file with both parts, a prediction takes the test part.</summary>
    /// <param name="shapes">The shape of each array.</param>
    /// <param name="label">The array of the labels, if the job names it.</param>
    public static (string Samples, string? Labels)? Guess(
        IReadOnlyDictionary<string, IReadOnlyList<int>> shapes,
        string? label,
        SampleUse use
    )
    {
        var part = use == SampleUse.Predicted ? "test" : "train";
        var ofPart = shapes.Where(array => array.Key.Contains(part, StringComparison.OrdinalIgnoreCase)).ToList();
        var arrays = (ofPart.Count > 0 ? ofPart : [.. shapes])
            .Where(static array => array.Value.Count > 0)
            .OrderByDescending(SizeOf)
            .ToList();
        return arrays switch
        {
            [var only] when use != SampleUse.Labelled && only.Key != (label ?? "y") => (only.Key, null),
            [var x, var y] when x.Value[0] != y.Value[0] => null,
            [var x, var y] when x.Key == label => (y.Key, x.Key),
            [var x, var y] when y.Key == label || (SizeOf(x) > SizeOf(y) && (label is null || use == SampleUse.Predicted)) => (
                x.Key,
                y.Key
            ),
            _ => null,
        };
    }

    private static double SizeOf(KeyValuePair<string, IReadOnlyList<int>> array) =>
        array.Value.Aggregate(1.0, static (product, size) => product * size);
}
