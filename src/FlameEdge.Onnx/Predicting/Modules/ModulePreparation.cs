using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Predicting.Modules;

/// <summary>Builds the graph that prepares rows for a user's module. It has the same nodes as a <c>predictor.onnx</c>.</summary>
internal static class ModulePreparation
{
    /// <summary>The graph's output: the rows as the module has learned them.</summary>
    public const string Output = PredictorGraph.Logits;

    private const string Input = "samples";
    private const int IrVersion = 8;
    private const int Opset = 17;

    /// <summary>The predictor's file for a module's file.</summary>
    /// <exception cref="ModelMismatchException">The file does not describe its rows, or is damaged.</exception>
    public static PredictorFile Of(ModuleFile module)
    {
        if (!module.Metadata.ContainsKey(ModelMetadata.Data))
        {
            throw new ModelMismatchException(
                $"{module.Name} does not describe its rows, because its job's workers agreed on no description; load it with TorchWeights"
            );
        }

        var learned = PredictorFile.Described([], module.Metadata.ToLookup(one => one.Key, one => one.Value, StringComparer.Ordinal));
        var rows = learned.Description;
        var outputs = rows.PredictsInput ? rows.Width : rows.Measured?.Count ?? learned.Classes.Count;
        if (module.SampleShape.Aggregate(1.0, static (product, size) => product * size) != rows.Width || module.Outputs != outputs)
        {
            throw new ModelMismatchException(
                $"{module.Name} has a module from [{string.Join(", ", module.SampleShape)}] to {module.Outputs} values, "
                    + $"but describes {rows.Width} features and {outputs} outputs; load it with TorchWeights"
            );
        }

        var (network, input) = TextureGraph.Before(Unchanging(rows), rows);
        return learned with { Content = PredictorGraph.OfOutputs(network, input).ToByteArray(), Description = input, Module = module };
    }

    // It stands where the network of a predictor.onnx does, and passes its input on.
    private static ModelProto Unchanging(DataDescription rows)
    {
        object[] shape = [Preparation.Rows, .. rows.SampleShape.Cast<object>()];
        return new()
        {
            IrVersion = IrVersion,
            OpsetImport = { new OperatorSetIdProto { Version = Opset } },
            Graph = new()
            {
                Name = "preparation",
                Input = { GraphWriter.ValueInfo(Input, DataType.Float, shape) },
                Output = { GraphWriter.ValueInfo(Output, DataType.Float, shape) },
                Node =
                {
                    new NodeProto
                    {
                        OpType = "Identity",
                        Input = { Input },
                        Output = { Output },
                    },
                },
            },
        };
    }
}
