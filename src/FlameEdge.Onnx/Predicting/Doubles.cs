using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Constants in full precision, for graphs that compute in double.</summary>
internal static class Doubles
{
    /// <summary>Stores a list.</summary>
    public static Value Store(this GraphWriter writer, double[] values) => writer.Store([values.Length], values);

    /// <summary>Stores a tensor; <paramref name="values"/> row-major.</summary>
    public static Value Store(this GraphWriter writer, long[] shape, double[] values) =>
        writer.Add(Tensors.Of(writer.Fresh("constant"), shape, values));

    /// <summary>Multiplies by <paramref name="scale"/>, unless it is 1.</summary>
    public static Value Scaled(this GraphWriter writer, Value features, double scale) =>
        scale == 1 ? features : features * writer.Store([scale]);
}
