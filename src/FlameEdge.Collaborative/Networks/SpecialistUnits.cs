namespace FlameEdge.Collaborative.Networks;

/// <summary>The significant units of a specialist: its first layer before the ReLU. With only one layer, they are its inputs.</summary>
/// <remarks>Only differences between rows are used, so the layer's biases are left out.</remarks>
/// <param name="specialist">The specialist.</param>
/// <param name="areInputs">True to take the inputs in place of the first layer.</param>
internal sealed class SpecialistUnits(DenseNetwork specialist, bool areInputs = false)
{
    /// <summary>The most units whose means a packet holds.</summary>
    public const int MaxWidth = 256;

    /// <summary>The number of units.</summary>
    public int Width => HasLayer ? First.Outputs : First.Inputs;

    private bool HasLayer => !areInputs && specialist.Layers.Count > 1;

    private UnitLayer First => specialist.Layers[0];

    /// <summary>Turns the specialist's inputs [rows, inputs] into units [rows, width].</summary>
    public float[] Of(ReadOnlySpan<float> inputs)
    {
        if (!HasLayer)
        {
            return inputs.ToArray();
        }

        var rows = inputs.Length / First.Inputs;
        var units = new float[rows * Width];
        DenseKernels.Forward(inputs, First.Weights(specialist.Parameters), new float[Width], units, rows, First.Inputs);
        return units;
    }

    /// <summary>Turns weights of the units [width] into weights of the inputs that give the same sum.</summary>
    public float[] OnInputs(double[] weights) =>
        [
            .. Enumerable
                .Range(0, First.Inputs)
                .Select(input =>
                    (float)(
                        HasLayer
                            ? weights.Index().Sum(unit => unit.Item * First.Row(specialist.Parameters, unit.Index)[input])
                            : weights[input]
                    )
                ),
        ];
}
