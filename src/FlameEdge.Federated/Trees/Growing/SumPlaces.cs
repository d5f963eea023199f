namespace FlameEdge.Federated.Trees.Growing;

/// <summary>The offsets of the tensors of <see cref="TreeShape.Sums"/> in an update.</summary>
/// <remarks>A slope is the loss's negative gradient by an output, and a curvature is its second derivative.</remarks>
internal readonly struct SumPlaces(TreeShape shape)
{
    /// <summary>The rows of each cell.</summary>
    public int Rows => CellSlopes(shape.Outputs);

    /// <summary>The curvatures of each cell, as a mean over the outputs.</summary>
    public int Curvatures => Rows + shape.Cells;

    /// <summary>The number of values in an update.</summary>
    public int Length => LeafCurvatures(shape.Outputs);

    /// <summary>The slopes of each leaf for one output.</summary>
    public int LeafSlopes(int output) => output * shape.Leaves;

    /// <summary>The slopes of each cell for one output.</summary>
    public int CellSlopes(int output) => LeafSlopes(shape.Outputs) + (output * shape.Cells);

    /// <summary>The curvatures of each leaf for one output.</summary>
    public int LeafCurvatures(int output) => Curvatures + shape.Cells + (output * shape.Leaves);
}
