namespace FlameEdge.Collaborative.Regression;

/// <summary>Divides a predicted value into regions. A region is requested, extracted and tested like a class (our design).</summary>
/// <param name="Quantity">The name of the value, equal at all sites, such as <c>PM2.5 µg/m³</c>.</param>
/// <param name="Edges">
/// The boundaries between regions, ascending. Region 0 is below the first edge, and the last region starts at the last edge.
/// </param>
internal sealed record ValueRegions(string Quantity, IReadOnlyList<float> Edges)
{
    /// <summary>Number of regions.</summary>
    public int Count => Edges.Count + 1;

    /// <summary>The names of the regions, in order. They are equal at sites with the same quantity and edges.</summary>
    public IReadOnlyList<string> Names =>
        [
            .. Enumerable
                .Range(0, Count)
                .Select(region => FormattableString.Invariant($"{Quantity} in [{LowerEdgeOf(region)}, {UpperEdgeOf(region)})")),
        ];

    /// <summary>The region of a value.</summary>
    public int Of(float value)
    {
        var region = 0;
        while (region < Edges.Count && value >= Edges[region])
        {
            region++;
        }

        return region;
    }

    /// <summary>The regions of values.</summary>
    public int[] Of(ReadOnlySpan<float> values)
    {
        var regions = new int[values.Length];
        for (var i = 0; i < values.Length; i++)
        {
            regions[i] = Of(values[i]);
        }

        return regions;
    }

    private float LowerEdgeOf(int region) => region == 0 ? float.NegativeInfinity : Edges[region - 1];

    private float UpperEdgeOf(int region) => region < Edges.Count ? Edges[region] : float.PositiveInfinity;
}
