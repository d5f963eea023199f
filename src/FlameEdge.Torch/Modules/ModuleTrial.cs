using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>What a few passes through a spare copy of a user's module have shown. The module that trains is not touched.</summary>
/// <param name="NeedsTwoRows">True if the module cannot train on a single row, as with batch normalization after a linear layer.</param>
internal readonly record struct ModuleTrial(bool NeedsTwoRows)
{
    private const int Rows = 4;

    /// <summary>Tries a copy of the module. An exception in <c>forward</c> is left to the real passes, which name their batch.</summary>
    /// <exception cref="ModelMismatchException">The module uses layers or parameters that are not registered.</exception>
    /// <exception cref="UserCodeException">The code that creates the module has failed.</exception>
    public static ModuleTrial Run(ModelSpec spec, ModuleFactory create, IReadOnlyList<int> sampleShape, int classCount)
    {
        using var turn = SharedGenerator.Seed(0);
        using var module = ModuleNetwork.Fresh(spec, create, sampleShape, classCount, 0);
        using var scope = NewDisposeScope();
        var samples = rand([Rows, .. sampleShape.Select(static size => (long)size)]);
        if (LostPartsOf(module, samples) is { } lost)
        {
            var names = lost.Count > 0 ? $": {ShortList.Of(lost)}" : "";
            throw new ModelMismatchException(
                $"the module '{spec.Module}' uses layers or parameters that are not registered{names}. "
                    + "They would not be trained, stored or set to evaluation mode. Keep each in a field of its own or in nn.ModuleList, "
                    + "wrap a learned tensor in nn.Parameter, and call RegisterComponents() at the end of the constructor"
            );
        }

        module.train();
        return new(NeedsTwoRows: Trains(module, samples) && !Trains(module, samples.narrow(0, 0, 1)));
    }

    // Null if nothing is lost, and empty if no field leads to the lost part.
    private static List<string>? LostPartsOf(nn.Module<Tensor, Tensor> module, Tensor samples)
    {
        // With all registered parameters frozen, only a lost one can make the output need a gradient.
        var learned = module.parameters().Where(static parameter => parameter.requires_grad).ToList();
        learned.ForEach(static parameter => parameter.requires_grad_(false));
        try
        {
            var parts = StrayParts.Of(module);
            var restless = RestlessOf(module, parts, samples);
            var isLearning = NeedsGradient(module, samples, isTraining: false) || NeedsGradient(module, samples, isTraining: true);
            return isLearning || restless.Count > 0
                ? [.. parts.Where(part => (isLearning && part.IsLearned) || restless.Contains(part)).Select(static part => part.Path)]
                : null;
        }
        finally
        {
            learned.ForEach(static parameter => parameter.requires_grad_(true));
        }
    }

    private static bool NeedsGradient(nn.Module<Tensor, Tensor> module, Tensor samples, bool isTraining)
    {
        using var gradients = enable_grad();
        module.train(isTraining);
        var input = samples.clone();

        // A module may ask for the gradient of its input.
        return OutputOf(module, input) is { requires_grad: true } && (input.IsInvalid || !input.requires_grad);
    }

    // Lost layers without parameters do harm too: dropout and batch normalization stay in training mode while the model is scored.
    private static List<StrayPart> RestlessOf(nn.Module<Tensor, Tensor> module, IReadOnlyList<StrayPart> parts, Tensor samples)
    {
        module.eval();
        var awake = parts.Where(static part => part.Layer is { training: true }).ToList();
        if (awake.Count == 0)
        {
            return [];
        }

        using var _ = no_grad();
        using var generator = Generator.Default;
        var state = generator.get_state();
        var before = awake.ConvertAll(static part => part.Buffers.Select(static buffer => buffer.clone()).ToList());
        OutputOf(module, samples.clone());
        var hasDrawn = !generator.get_state().Equals(state);
        return
        [
            .. awake.Where(
                (part, index) =>
                    (hasDrawn && part.HasDropout) || part.Buffers.Zip(before[index]).Any(static pair => !pair.First.Equals(pair.Second))
            ),
        ];
    }

    // libtorch does not reject the variance of a single value. It stores NaN as the running variance.
    private static bool Trains(nn.Module<Tensor, Tensor> module, Tensor samples) =>
        OutputOf(module, samples.clone()) is not null
        && !module.named_buffers().Any(static pair => !pair.buffer.IsInvalid && pair.buffer.isnan().any().item<bool>());

    private static Tensor? OutputOf(nn.Module<Tensor, Tensor> module, Tensor samples)
    {
        try
        {
            return module.call(samples) is { IsInvalid: false } output ? output : null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return null;
        }
    }
}
