namespace FlameEdge.Onnx.CExport;

/// <summary>How a predictor standardizes one value. Scale and deviation are positive.</summary>
internal readonly record struct FeatureScale(double Scale, double Mean, double Deviation)
{
    /// <summary>The raw value that is nearest to the mean.</summary>
    public float Center => (float)(Mean / Scale);

    /// <summary>The standardized value, with the same bits as in the predictor.</summary>
    public float Of(float raw) => (float)(((raw * Scale) - Mean) / Deviation);

    /// <summary>The largest raw value whose standardized value is at most <paramref name="limit"/>.</summary>
    public float RawLimit(float limit)
    {
        // Bisects the floats by their rank. The inverse formula would round, and so move some rows to the other branch.
        long above = BitConverter.SingleToInt32Bits(float.PositiveInfinity);
        var within = -above;
        while (above - within > 1)
        {
            var middle = (within + above) / 2;
            (within, above) = Of(AtRank(middle)) <= limit ? (middle, above) : (within, middle);
        }

        return AtRank(within);
    }

    private static float AtRank(long rank) => float.CopySign(BitConverter.Int32BitsToSingle((int)Math.Abs(rank)), rank);
}
