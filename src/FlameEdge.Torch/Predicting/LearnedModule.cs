using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using FlameEdge.Torch.Passes;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Predicting;

/// <summary>A user's module with the values of its model file.</summary>
internal sealed class LearnedModule(Network network, int width) : ILearnedModule
{
    // A user's forward may keep state in fields, so only one thread runs it.
    private readonly Lock _turn = new();
    private Tensor? _tapped;

    /// <inheritdoc cref="IModuleEngine.Open"/>
    public static LearnedModule Of(ModuleFile file, ModulePart? part, ModuleFactory create)
    {
        var spec = new ModelSpec { Kind = "torch", Module = file.Module };
        var network = ModuleNetwork.Of(spec, create, file.SampleShape, file.Outputs, maySpare: true);
        try
        {
            file.LoadInto(new TorchWeights(network.Module), part);
            network.Module.eval();
            var learned = new LearnedModule(network, part?.Width ?? network.ClassCount);
            if (part is { Tap.Length: > 0 })
            {
                learned.Watch(part.Tap, file);
            }

            return learned;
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
            RunBatch(samples.Slice(row * network.FeatureCount, count * network.FeatureCount), outputs.Slice(row * width, count * width));
        }
    }

    public void Dispose()
    {
        _tapped?.Dispose();
        network.Dispose();
    }

    // The hook stays for the module's life. It keeps a copy, because the next layer may overwrite the value in place.
    private void Watch(string tap, ModuleFile file)
    {
        try
        {
            var (module, isInput) = Taps.Find(network, [tap])[0];
            _ = isInput
                ? module.register_forward_pre_hook((_, input) => Keep(input))
                : module.register_forward_hook((_, _, output) => Keep(output));
        }
        catch (ArgumentException error)
        {
            throw new ModelMismatchException(
                $"{file.Name} reads the layer '{Excerpt.Of(tap)}', which the module '{file.Module}' lacks; "
                    + "use the module that the job has used",
                error
            );
        }
    }

    private Tensor Keep(Tensor value)
    {
        _tapped?.Dispose();
        _tapped = value.clone().DetachFromDisposeScope();
        return value;
    }

    // The scope frees all tensors that forward leaves behind.
    private void RunBatch(ReadOnlySpan<float> samples, Span<float> outputs)
    {
        using var turn = _turn.EnterScope();
        using var noGradients = no_grad();
        using var scope = NewDisposeScope();
        var batch = empty(network.BatchShape(samples.Length / network.FeatureCount), ScalarType.Float32, CPU);
        MemoryMarshal.AsBytes(samples).CopyTo(batch.bytes);
        var logits = network.LogitsOf(batch);
        var result = (_tapped ?? logits).to(ScalarType.Float32).contiguous();
        if (result.numel() != outputs.Length)
        {
            throw new ModelMismatchException(
                $"a layer of the module '{network.OwnName}' has another size than in the model's file; use the module that the job has used"
            );
        }

        MemoryMarshal.Cast<byte, float>(result.bytes).CopyTo(outputs);
    }
}
