using System.Text;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Takes the <see cref="TextureGraph"/> off a predictor. A monitor has the features already, and stores only those.</summary>
internal static class TextureCut
{
    /// <summary>The predictor that takes the <see cref="Texture"/>; the same one if its model takes pixels.</summary>
    public static PredictorFile Of(PredictorFile file)
    {
        // Parsing would copy all weights of a network of pixels.
        if (file.Content.AsSpan().IndexOf(Encoding.UTF8.GetBytes(TextureGraph.Features)) < 0)
        {
            return file;
        }

        var model = ModelProto.Parser.ParseFrom(file.Content);
        var graph = model.Graph;
        if (graph?.Node.Any(static node => node.Output.Contains(TextureGraph.Features)) != true)
        {
            return file;
        }

        var needed = graph.Output.Select(static output => output.Name).ToHashSet(StringComparer.Ordinal);
        List<NodeProto> kept = [];
        foreach (var node in graph.Node.Reverse())
        {
            if (node.Output.Any(needed.Contains) && !node.Output.Contains(TextureGraph.Features))
            {
                kept.Add(node);
                needed.UnionWith(node.Input);
            }
        }

        model.Graph = new()
        {
            Name = graph.Name,
            Input = { GraphWriter.ValueInfo(TextureGraph.Features, DataType.Float, [Preparation.Rows, Texture.Count]) },
            Output = { graph.Output },
            Node = { kept.AsEnumerable().Reverse() },
            Initializer = { graph.Initializer.Where(tensor => needed.Contains(tensor.Name)) },
        };
        return file with { Content = model.ToByteArray(), Description = file.Description with { IsTexture = true } };
    }
}
