using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Training;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting.Modules;

/// <summary>Runs the file of a Canoe site with a user's module: each <see cref="ModulePart"/>, and then the file's graph.</summary>
internal sealed class SiteModule : ILearnedModule
{
    private readonly ModuleFile _file;
    private readonly List<ILearnedModule> _modules = [];
    private readonly InferenceSession _graph;
    private readonly RunOptions _options = Sessions.NewRunOptions();

    /// <exception cref="FlameEdgeException">The file is damaged, or the module does not fit it.</exception>
    public SiteModule(ModuleFile file, IModuleEngine engine)
    {
        _file = file;
        try
        {
            _graph = Sessions.Open(GraphOf(file), file.Name, GraphOptimizationLevel.ORT_ENABLE_ALL);
            foreach (var part in file.Parts)
            {
                _modules.Add(engine.Open(file, part));
            }
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    private int Width => _file.SampleShape.Aggregate(1, static (product, size) => product * size);

    public void Run(ReadOnlySpan<float> samples, Span<float> outputs)
    {
        var rows = samples.Length / Width;
        var atOnce = Scoring.RowsAtOnce(Math.Max(Width, _file.Parts.Max(static part => part.Width)));
        for (var row = 0; row < rows; row += atOnce)
        {
            var count = Math.Min(atOnce, rows - row);
            RunBatch(samples.Slice(row * Width, count * Width), outputs.Slice(row * _file.Outputs, count * _file.Outputs));
        }
    }

    public void Dispose()
    {
        _modules.ForEach(static module => module.Dispose());
        _graph?.Dispose();
        _options.Dispose();
    }

    private static byte[] GraphOf(ModuleFile file)
    {
        try
        {
            var bytes = file.BytesOf(ModulePart.GraphTensor);
            var graph = ModelProto.Parser.ParseFrom(bytes).Graph ?? new();
            PredictorFile.Check(graph, file.Name);
            return graph.Input.Count == file.Parts.Count + 1 && graph.Output.Count == 1
                ? bytes
                : throw ModelFile.Damaged(file.Name, "its graph does not fit its parts");
        }
        catch (InvalidProtocolBufferException error)
        {
            throw ModuleFile.Damaged(file.Name, error);
        }
    }

    private void RunBatch(ReadOnlySpan<float> samples, Span<float> outputs)
    {
        var rows = samples.Length / Width;
        List<OrtValue> inputs = [OrtValue.CreateTensorValueFromMemory(samples.ToArray(), [rows, Width])];
        try
        {
            foreach (var (module, part) in _modules.Zip(_file.Parts))
            {
                var values = new float[rows * part.Width];
                module.Run(samples, values);
                inputs.Add(OrtValue.CreateTensorValueFromMemory(values, [rows, part.Width]));
            }

            using var results = _graph.Run(_options, _graph.InputNames, inputs, _graph.OutputNames);
            var logits = results[0].GetTensorDataAsSpan<float>();
            if (logits.Length != outputs.Length)
            {
                throw ModelFile.Damaged(_file.Name, $"its graph does not give {_file.Outputs} logits");
            }

            logits.CopyTo(outputs);
        }
        finally
        {
            inputs.ForEach(static input => input.Dispose());
        }
    }
}
