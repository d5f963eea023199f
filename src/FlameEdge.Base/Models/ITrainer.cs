using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>A model that can be trained. Not thread-safe; each worker has its own.</summary>
public interface ITrainer : IDisposable
{
    /// <summary>The model's tensors in the flat buffer.</summary>
    ParameterLayout Layout { get; }

    /// <summary>A one-line notice about how this model is trained; null if nothing is special.</summary>
    string? Notice => null;

    /// <summary>
    /// Sets the parameters to the initial values in the model's file, or else draws them from <paramref name="seed"/>. A softmax regression
    /// starts at zero.
    /// </summary>
    void Initialize(ulong seed);

    /// <summary>Copies parameters in; optimizer state starts at zero. Length: <see cref="ParameterLayout.Length"/>.</summary>
    void Load(ReadOnlySpan<float> parameters);

    /// <summary>Copies parameters out. Length: <see cref="ParameterLayout.Length"/>.</summary>
    void Save(Span<float> parameters);

    /// <summary>
    /// Trains on <paramref name="data"/> with the job's training settings. The same seed, parameters and data give the same bits on the
    /// same machine.
    /// </summary>
    TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken);

    /// <summary>
    /// Makes later steps use this share of the learning rate. It is called before each round of a job with
    /// <see cref="TrainingSpec.LearningRateDecay"/>, and only then.
    /// </summary>
    /// <exception cref="Diagnostics.TopologyException">The engine has a fixed learning rate.</exception>
    void ScaleLearningRate(double factor) =>
        throw new Diagnostics.TopologyException("the job's runtime has a fixed learning rate; remove training.learningRateDecay");

    /// <summary>Scores the model: accuracy by argmax (lowest index on ties), mean loss as <see cref="Scoring"/> counts it.</summary>
    /// <remarks>With <see cref="TrainingSpec.OwnLoss"/>, the loss is the mean of that loss.</remarks>
    EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken);
}

/// <summary>A trainer that can write its model as a file for other programs.</summary>
public interface IModelExporter
{
    /// <summary>The extension of the file, with its dot: <c>.onnx</c>.</summary>
    string Extension { get; }

    /// <summary>Writes the forward model with its present parameters.</summary>
    void Export(string path);
}

/// <summary>A runtime that trains models: ONNX Runtime, TorchSharp.</summary>
public interface IEngine
{
    /// <summary><c>onnx</c> or <c>torch</c>.</summary>
    string Name { get; }

    /// <summary>The version of the runtime, such as <c>1.31.1</c>. Reading it loads the runtime.</summary>
    string Version { get; }

    /// <summary>The version of the installed package. Unlike <see cref="Version"/>, it does not load the runtime.</summary>
    string PackageVersion => Version;

    /// <summary>
    /// A one-line notice about how the runtime computes on this machine; null if nothing is special. Complete once a model has been opened.
    /// </summary>
    string? Notice => null;

    /// <summary>
    /// True if the engine's trainers can learn measured values. They then compare each output with <see cref="Dataset.Targets"/>, and score
    /// with <see cref="ScoreCounter"/>.
    /// </summary>
    bool PredictsNumbers => false;

    /// <summary>
    /// Opens a model for samples of <paramref name="sampleShape"/> and <paramref name="classCount"/> classes, with the optimizer of
    /// <paramref name="training"/>. A model that predicts measured values has one output per value instead of one per class.
    /// </summary>
    /// <exception cref="Diagnostics.ModelMismatchException">
    /// The model cannot be built, trained or fed with such samples; the message lists why.
    /// </exception>
    ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training);
}

/// <summary>The result of a round of training.</summary>
/// <param name="Samples">Rows of the local data: the update's weight.</param>
/// <param name="Steps">Optimizer steps made.</param>
/// <param name="Loss">Mean loss over the steps, nats.</param>
public sealed record TrainingResult(int Samples, int Steps, double Loss);

/// <summary>A model's score on a dataset.</summary>
/// <param name="Samples">Rows scored.</param>
/// <param name="Accuracy">Share of rows whose class was right, in [0, 1]; 0 if measured values are scored.</param>
/// <param name="Loss">Mean loss of a row, nats for the cross-entropies.</param>
public sealed record EvaluationResult(int Samples, double Accuracy, double Loss)
{
    /// <summary>The confusion matrix; null without rows, or if the engine does not count it.</summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>The errors in each measured value; null for classes, empty if the model gives values that are not finite.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>The sums behind these errors, which can be added to those of other workers.</summary>
    internal IReadOnlyList<NumberSums>? Sums { get; init; }

    /// <summary>True if the public figures are equal.</summary>
    public bool Equals(EvaluationResult? other) => other is not null && Figures().Equals(other.Figures());

    /// <inheritdoc/>
    public override int GetHashCode() => Figures().GetHashCode();

    private (int, double, double, ConfusionMatrix?, IReadOnlyList<NumberScore>?) Figures() => (Samples, Accuracy, Loss, Matrix, Numbers);
}
