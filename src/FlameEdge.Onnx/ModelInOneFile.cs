using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx;

/// <summary>Merges an ONNX model and its external data file into one file.</summary>
internal static class ModelInOneFile
{
    /// <summary>
    /// Returns the model at <paramref name="path"/> with all its values embedded. A file without external data is returned unchanged.
    /// </summary>
    /// <exception cref="ModelMismatchException">There is no such file, it is no ONNX file, or its data are not in its folder.</exception>
    public static byte[] Of(string path) => ModelFile.Whole(path);
}
