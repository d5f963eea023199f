using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Predicting;

/// <summary>A user's module with the values of its model file.</summary>
internal sealed class LearnedModule(Network network) : ILearnedModule
{
    // A user's forward may keep state in fields, so only one thread runs it.
    private readonly Lock _turn = new();

    /// <inheritdoc cref="IModuleEngine.Open"/>
    public static LearnedModule Of(ModuleFile file, ModuleFactory create)
    {
        var spec = new ModelSpec { Kind = "torch", Module = file.Module };
        var network = ModuleNetwork.Of(spec, create, file.SampleShape, file.Outputs, maySpare: true);
        try
        {
            file.LoadInto(new TorchWeights(network.Module));
            network.Module.eval();
            return new(network);
        }
        catch
        {
            network.Dispose();
            throw;
        }
    }

    public void Run(ReadOnlySpan<float> samples, Span<float> outputs)
    {
        var rows = samples.Length / network.FeatureCount;
        var atOnce = Scoring.RowsAtOnce(network.FeatureCount);
        for (var row = 0; row < rows; row += atOnce)
        {
            var count = Math.Min(atOnce, rows - row);
            RunBatch(
                samples.Slice(row * network.FeatureCount, count * network.FeatureCount),
                outputs.Slice(row * network.ClassCount, count * network.ClassCount)
            );
        }
    }

    public void Dispose() => network.Dispose();

    // The scope frees all tensors that forward leaves behind.
    private void RunBatch(ReadOnlySpan<float> samples, Span<float> outputs)
    {
        using var turn = _turn.EnterScope();
        using var noGradients = no_grad();
        using var scope = NewDisposeScope();
        var batch = empty(network.BatchShape(samples.Length / network.FeatureCount), ScalarType.Float32, CPU);
        MemoryMarshal.AsBytes(samples).CopyTo(batch.bytes);
        MemoryMarshal.Cast<byte, float>(network.LogitsOf(batch).contiguous().bytes).CopyTo(outputs);
    }
}
