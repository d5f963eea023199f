using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
using FlameEdge.Torch.Modules;
using FlameEdge.Torch.Native;
using FlameEdge.Torch.Predicting;
using static TorchSharp.torch;

namespace FlameEdge.Torch;

/// <summary>Trains and scores models with TorchSharp on the CPU: the built-in kinds, and modules of your own.</summary>
/// <remarks>Thread-safe once all modules are added; the trainers it opens are not.</remarks>
public sealed partial class TorchEngine : IEngine
{
    private readonly Dictionary<string, ModuleFactory> _modules = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public string Name => "torch";

    /// <inheritdoc/>
    public string Version => typeof(TorchSharp.torch).Assembly.GetName().Version!.ToString(3); // A signed assembly always has a version.

    /// <inheritdoc/>
    public string? Notice => TorchRuntime.Notice;

    /// <inheritdoc/>
    public bool PredictsNumbers => true;

    /// <summary>Registers a module of your own for jobs with <c>model: { kind: torch, module: NAME }</c>.</summary>
    /// <param name="name">The module's name in jobs.</param>
    /// <param name="create">
    /// Creates a new module that maps samples [N, …shape] to logits [N, classes]. It must take all random numbers from torch's generator.
    /// </param>
    /// <exception cref="ArgumentException">A module of that name is already registered.</exception>
    public TorchEngine AddModule(string name, ModuleFactory create)
    {
        _modules.Add(name, create);
        return this;
    }

    /// <inheritdoc/>
    public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training)
    {
        TorchRuntime.Start();
        return new TorchTrainer(NetworkOf(model, sampleShape, classCount, maySpare: !training.PredictsNumbers), training);
    }

    private Network NetworkOf(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, bool maySpare) =>
        model.Kind switch
        {
            _ when DeclaredModel.IsDeclared(model) => DeclaredNetwork.Of(DeclaredModel.Of(model, sampleShape, classCount)),
            "torch" => ModuleNetwork.Of(model, StartFile.Loading(model, FactoryOf(model.Module)), sampleShape, classCount, maySpare),
            "onnx" => throw new ModelMismatchException(
                "a model of kind 'onnx' is a file for the onnx runtime: set runtime: onnx, "
                    + "or declare the model as softmax, mlp, lenet, cnn or torch"
            ),
            _ => throw new ModelMismatchException(
                $"there is no model of kind '{model.Kind}': the torch runtime takes softmax, mlp, lenet, cnn and torch"
            ),
        };

    private ModuleFactory FactoryOf(string? name)
    {
        if (name is not null && _modules.TryGetValue(name, out var create))
        {
            return create;
        }

        var known =
            _modules.Count == 0 ? "this program brings none (TorchEngine.AddModule)"
            : NearestName.Of(name ?? "", _modules.Keys) is { } nearest ? $"did you mean '{nearest}'?"
            : $"this program brings {string.Join(", ", _modules.Keys.Order(StringComparer.Ordinal))}";
        throw new ModelMismatchException(
            name is null ? $"a model of kind 'torch' names its module; {known}" : $"there is no module '{name}'; {known}"
        );
    }
}

/// <summary>Creates a new module for samples of <paramref name="sampleShape"/> and <paramref name="classCount"/> logits.</summary>
public delegate nn.Module<Tensor, Tensor> ModuleFactory(IReadOnlyList<int> sampleShape, int classCount);
