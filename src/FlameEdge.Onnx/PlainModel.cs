using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;

namespace FlameEdge.Onnx;

/// <summary>Makes a plain model for inference from an ONNX file.</summary>
internal static class PlainModel
{
    /// <summary>
    /// Returns the model at <paramref name="path"/> in evaluation form: dropout is off, and normalizations use their stored statistics.
    /// </summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is not a model that can be understood.</exception>
    public static byte[] Of(string path) =>
        EvaluationForm.Of(new ForwardGraph(ModelFile.Read(path), Path.GetFileName(path))).Model.ToByteArray();
}
