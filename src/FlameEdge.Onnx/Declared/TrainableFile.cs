using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Declared;

/// <summary>Reads a forward file for training. It undoes what exporters merge, store or append for inference.</summary>
internal static class TrainableFile
{
    /// <summary>Reads the file at <paramref name="path"/>.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is not a model that can be understood.</exception>
    public static ForwardGraph Read(string path) => Read(DataFolder.Everywhere, path);

    /// <summary>Reads a file that a job names.</summary>
    /// <exception cref="ModelMismatchException">
    /// There is no such file, it is refused, or it is not a model that can be understood.
    /// </exception>
    public static ForwardGraph Read(DataFolder folder, string path)
    {
        var model = ModelFile.Read(folder, path);
        var name = Path.GetFileName(path);
        ClassifierHead.Remove(model.Graph);
        MergedTensors.Separate(model.Graph, name);
        LiftedConstants.Restore(model.Graph);
        var graph = new ForwardGraph(model, name);
        return graph.LossOutputs.Count > 0 ? graph : throw ModelFile.Damaged(name, "its graph has no output");
    }
}
