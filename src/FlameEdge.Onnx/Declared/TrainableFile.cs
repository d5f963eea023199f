using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Declared;

/// <summary>A forward file that was read for training. Reading undoes what exporters merge, store or append for inference.</summary>
/// <param name="Graph">The model.</param>
/// <param name="Weights">The names of the tensors that can learn, in the order of their first use.</param>
/// <param name="Marks">What the exporter has recorded.</param>
internal sealed record TrainableFile(ForwardGraph Graph, IReadOnlyList<string> Weights, ExportMarks Marks)
{
    /// <summary>Reads the file at <paramref name="path"/>.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is not a model that can be understood.</exception>
    public static TrainableFile Read(string path) =>
        Of(ModelFile.Read(DataFolder.Everywhere, path), Path.GetFileName(path), isFormer: false);

    /// <summary>Reads the file that a job names.</summary>
    /// <exception cref="ModelMismatchException">
    /// There is no such file, it is refused, or it is not a model that can be understood.
    /// </exception>
    public static TrainableFile Read(ModelSpec spec)
    {
        var path = spec.Path ?? throw new ModelMismatchException("a model of kind onnx needs the path of its file");
        var model = ModelFile.Read(spec.Folder, path);
        if (spec.TrainingMode == true)
        {
            TrainingModes.SwitchOn(model.Graph);
        }

        return Of(model, Path.GetFileName(path), spec.HasFormerTensors);
    }

    /// <summary>Takes ownership of a model.</summary>
    /// <param name="model">The content of the file.</param>
    /// <param name="name">The model's name in errors.</param>
    /// <param name="isFormer">True to learn only the tensors that versions up to 3d9c7400 learned.</param>
    /// <exception cref="ModelMismatchException">It is not a model that can be understood.</exception>
    public static TrainableFile Of(ModelProto model, string name, bool isFormer)
    {
        SpareOutputs.Show(model.Graph);
        ClassifierHead.Remove(model.Graph);
        MergedTensors.Separate(model.Graph, name, isFormer);
        var marks = new ExportMarks(model);
        var further = isFormer ? [] : FurtherParameters.Of(model.Graph, marks);
        LiftedConstants.Restore(model.Graph, marks, further);
        var graph = new ForwardGraph(model, name);
        return graph.LossOutputs.Count > 0
            ? new(graph, TrainableTensors.Of(graph, further), marks)
            : throw ModelFile.Damaged(name, "its graph has no output");
    }
}
