using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using FlameEdge.Torch.Native;
using FlameEdge.Torch.Predicting;
using FlameEdge.Torch.Training;
using static TorchSharp.torch;

namespace FlameEdge.Torch;

/// <summary>Trains and scores models with TorchSharp on the CPU: the built-in kinds, and modules of your own.</summary>
/// <remarks>Thread-safe once all modules and losses are added; the trainers it opens are not.</remarks>
public sealed partial class TorchEngine : IEngine, IOwnLosses
{
    private readonly Dictionary<string, ModuleFactory> _modules = new(StringComparer.Ordinal);
    private readonly Dictionary<string, LossFunction> _losses = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public string Name => "torch";

    /// <inheritdoc/>
    public string Version => typeof(TorchSharp.torch).Assembly.GetName().Version!.ToString(3); // A signed assembly always has a version.

    /// <inheritdoc/>
    public string? Notice => TorchRuntime.Notice;

    /// <inheritdoc/>
    public bool PredictsNumbers => true;

    /// <inheritdoc/>
    IReadOnlyCollection<string> IOwnLosses.LossNames => _losses.Keys;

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

    /// <summary>Registers a loss of your own for jobs with <c>training: { loss: NAME }</c>. They train and score with it.</summary>
    /// <param name="name">The loss's name in jobs: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="loss">Computes the mean loss of a batch. Calls never overlap, and the tensors of each call are disposed.</param>
    /// <exception cref="ArgumentException">The name is taken, is not valid, or looks like a misspelled built-in loss.</exception>
    public TorchEngine AddLoss(string name, LossFunction loss)
    {
        ArgumentNullException.ThrowIfNull(name);
        ArgumentNullException.ThrowIfNull(loss);
        var fault =
            !SafeName.IsSafe(name) ? $"use 1 to 36 characters of a-z, 0-9 and dashes, and none of {string.Join(", ", SafeName.Reserved)}"
            : OwnLosses.LookalikeOf(name) is { } builtIn ? $"it is too like the built-in '{builtIn}'; choose another name"
            : !_losses.TryAdd(name, loss) ? "this engine already has a loss of that name"
            : null;
        return fault is null ? this : throw new ArgumentException($"'{name}' cannot name a loss: {fault}", nameof(name));
    }

    /// <inheritdoc/>
    /// <exception cref="UserCodeException">The code that creates your module has failed.</exception>
    public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training)
    {
        TorchRuntime.Start();
        var loss = training.OwnLoss is { } name ? LossOf(name) : null;
        var needsTwoRows = model.NeedsModule && ModuleTrial.Run(model, FactoryOf(model.Module), sampleShape, classCount).NeedsTwoRows;
        var network = NetworkOf(model, sampleShape, classCount, maySpare: !training.PredictsNumbers);
        return new TorchTrainer(network, training, loss, needsTwoRows) { StartNotice = StartFile.NoticeOf(model, network) };
    }

    private OwnLoss LossOf(string name)
    {
        if (_losses.TryGetValue(name, out var loss))
        {
            return new(name, loss);
        }

        var hint = NearestName.Of(name, _losses.Keys) is { } nearest ? $" (did you mean '{nearest}'?)" : "";
        throw new ModelMismatchException($"there is no loss '{name}'{hint}; {OwnLosses.HowToRegister(name)}");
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
