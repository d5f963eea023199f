using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>Wraps a module that the program provides, after testing it with one sample.</summary>
internal static class ModuleNetwork
{
    private const string Reused =
        "has layers of an earlier call. Create all layers anew in each call of the code given to AddModule, "
        + "because FlameEdge disposes each module that it gets";

    private static readonly ConditionalWeakTable<nn.Module, Type> s_given = [];

    private const ulong FrozenSeed = 0;

    /// <param name="maySpare">True if the module may have more outputs than there are classes.</param>
    /// <exception cref="ModelMismatchException">The module does not take such samples or does not give one logit per class.</exception>
    /// <exception cref="UserCodeException">The code that creates the module has failed.</exception>
    public static Network Of(ModelSpec spec, ModuleFactory create, IReadOnlyList<int> sampleShape, int classCount, bool maySpare)
    {
        var module = Fresh(spec, create, sampleShape, classCount, FrozenSeed);
        Network? network = null;
        try
        {
            var outputs = OutputsOf(module, spec, sampleShape, classCount, maySpare);
            var tensors = FlatTensors.Of(module, spec);
            network = new Network(module, sampleShape, classCount, tensors, (seed, values) =>
                Draw(spec, create, sampleShape, classCount, seed, values)
            )
            {
                MayDraw = true,
                OwnName = NameOf(spec),
                SpareOutputs = outputs - classCount,
            };
            return network;
        }
        finally
        {
            if (network is null)
            {
                module.Dispose();
            }
        }
    }

    /// <summary>Creates a module whose initial values come from <paramref name="seed"/>.</summary>
    /// <exception cref="UserCodeException">The code that creates the module has failed.</exception>
    public static nn.Module<Tensor, Tensor> Fresh(
        ModelSpec spec,
        ModuleFactory create,
        IReadOnlyList<int> sampleShape,
        int classCount,
        ulong seed
    )
    {
        using var turn = SharedGenerator.Seed(seed);
        try
        {
            var module = create(sampleShape, classCount)
                ?? throw UserFaults.Unusable(
                    UserFaults.Module,
                    NameOf(spec),
                    "is null; return a new module from the code given to AddModule"
                );
            return IsNew(module) ? module : throw UserFaults.Unusable(UserFaults.Module, NameOf(spec), Reused);
        }
        catch (Exception error) when (UserFaults.IsWrapped(error))
        {
            throw UserFaults.Failed(UserFaults.Module, NameOf(spec), "at its creation", error);
        }
    }

    // A disposed layer hides its tensors, so only its identity shows that it was used before. Layers without tensors may be shared.
    private static bool IsNew(nn.Module<Tensor, Tensor> module)
    {
        var layers = module.modules().Append(module).ToList();
        if (layers.Exists(static layer => s_given.TryGetValue(layer, out _)))
        {
            return false;
        }

        foreach (var layer in layers.Where(static layer => layer.parameters().Any()))
        {
            s_given.TryAdd(layer, layer.GetType());
        }

        return true;
    }

    private static string NameOf(ModelSpec spec) => spec.Module ?? spec.Kind;

    // A module draws its initial values when it is created. So this creates a second module and copies its values.
    private static void Draw(
        ModelSpec spec,
        ModuleFactory create,
        IReadOnlyList<int> sampleShape,
        int classCount,
        ulong seed,
        Span<float> values
    )
    {
        using var other = Fresh(spec, create, sampleShape, classCount, seed);
        using var tensors = FlatTensors.Of(other, spec);
        tensors.Values.CopyTo(values);
    }

    private static int OutputsOf(
        nn.Module<Tensor, Tensor> module,
        ModelSpec spec,
        IReadOnlyList<int> sampleShape,
        int classCount,
        bool maySpare
    )
    {
        using var turn = SharedGenerator.Seed(FrozenSeed);
        using var _ = no_grad();
        using var scope = NewDisposeScope();
        module.eval();
        Tensor logits;
        try
        {
            logits = module.call(zeros([1, .. sampleShape.Select(size => (long)size)]));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            throw new ModelMismatchException(
                $"the module '{spec.Module}' does not take samples [{string.Join(", ", sampleShape)}]: "
                    + exception.Message.Split('\n')[0].Trim(),
                exception
            );
        }

        logits = ModuleOutput.Require(NameOf(spec), logits);
        if (logits.shape is not [1, var outputs] || outputs < classCount || (outputs > classCount && !maySpare))
        {
            throw new ModelMismatchException(
                $"the module '{spec.Module}' must give [1, {classCount}] for one sample, not {UserFaults.TextOf(logits.shape)}. "
                    + "It needs one output for each class, or for each value that it predicts"
            );
        }

        return (int)outputs;
    }
}
