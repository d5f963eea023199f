namespace FlameEdge.Collaborative.Networks;

/// <summary>
/// The position of a layer among the parameters: weights [units, inputs], then biases [units]. A unit is a neuron, or a channel of a
/// convolution.
/// </summary>
/// <param name="Inputs">The inputs of one output: features, or input channels · window².</param>
/// <param name="Outputs">The layer's units.</param>
/// <param name="Offset">Index of the first weight.</param>
/// <param name="Convolution">The geometry of a convolution; null for a dense layer.</param>
public readonly record struct UnitLayer(int Inputs, int Outputs, int Offset, Convolution? Convolution = null)
{
    /// <summary>Index of the first bias.</summary>
    public int BiasOffset => Offset + (Inputs * Outputs);

    /// <summary>The index after the last bias.</summary>
    public int End => BiasOffset + Outputs;

    /// <summary>All weights: [units, inputs].</summary>
    public ReadOnlySpan<float> Weights(ReadOnlySpan<float> parameters) => parameters.Slice(Offset, Inputs * Outputs);

    /// <summary>The weights that lead into <paramref name="unit"/>: [inputs].</summary>
    public ReadOnlySpan<float> Row(ReadOnlySpan<float> parameters, int unit) => parameters.Slice(Offset + (unit * Inputs), Inputs);

    /// <summary>The biases: [units].</summary>
    public ReadOnlySpan<float> Biases(ReadOnlySpan<float> parameters) => parameters.Slice(BiasOffset, Outputs);
}

/// <summary>The geometry of a convolution with square windows, stride 1 and zero padding. 2 × 2 max pooling may follow its ReLU.</summary>
/// <param name="Channels">The number of input channels.</param>
/// <param name="Height">The number of rows of the input image.</param>
/// <param name="Width">The number of columns of the input image.</param>
/// <param name="Window">Edge of the window.</param>
/// <param name="Padding">Zeros added at every edge.</param>
/// <param name="IsPooled">True if 2 × 2 max pooling follows. An odd last row or column is left out.</param>
public sealed record Convolution(int Channels, int Height, int Width, int Window, int Padding, bool IsPooled)
{
    /// <summary>The number of rows after the convolution.</summary>
    public int High => Height + (2 * Padding) - Window + 1;

    /// <summary>The number of columns after the convolution.</summary>
    public int Wide => Width + (2 * Padding) - Window + 1;

    /// <summary>The number of rows after pooling.</summary>
    public int PooledHigh => IsPooled ? High / 2 : High;

    /// <summary>The number of columns after pooling.</summary>
    public int PooledWide => IsPooled ? Wide / 2 : Wide;
}
