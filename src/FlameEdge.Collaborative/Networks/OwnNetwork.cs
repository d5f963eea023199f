using System.Numerics.Tensors;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Networks;

/// <summary>A site's network of any layers, which an engine runs. It gives and takes help as patches. Not thread-safe.</summary>
/// <remarks>The engine makes plain steps, and the momentum is kept here. So a site continues with the same bits on every engine.</remarks>
internal sealed class OwnNetwork : ISiteModel, IRemembered
{
    private const float Momentum = 0.9f;
    private const float EngineRate = 0.1f;

    // One default rate serves all networks, so gradients are clipped to keep training stable.
    private const double LongestGradient = 2;

    private readonly Func<ITrainer> _open;
    private readonly IReadOnlyList<int> _shape;
    private readonly ITrainer _trainer;
    private readonly IGradientPass _pass;
    private readonly float[] _start;
    private readonly float[] _parameters;
    private readonly float[] _stepped;
    private readonly float[] _velocity;
    private NetworkFront? _front;
    private IGradientPass? _hiddenPass;
    private OwnNetwork? _twin;
    private long _steps;

    /// <param name="trainer">A trainer at its start, with the settings of <see cref="TrainingOf"/>. The network disposes it.</param>
    /// <param name="open">Opens another trainer of the same kind.</param>
    /// <exception cref="ModelMismatchException">The trainer has no separate passes.</exception>
    public OwnNetwork(ITrainer trainer, Func<ITrainer> open, IReadOnlyList<int> sampleShape, int classCount)
    {
        var source = trainer as IGradientSource;
        FrontEnd = source is { TapPoints: [.., var logits] }
            ? source.FrontEnd ?? logits
            : throw new ModelMismatchException("a site's network needs a trainer with separate passes and tap points (IGradientSource)");
        _open = open;
        _shape = sampleShape;
        _trainer = trainer;
        _pass = source.OpenPass([]);
        FeatureCount = sampleShape.Aggregate(1, static (product, size) => product * size);
        ClassCount = classCount;
        _start = new float[Layout.Length];
        trainer.Save(_start);
        _parameters = [.. _start];
        _stepped = new float[Layout.Length];
        _velocity = new float[
            Layout.Entries.Where(static entry => entry.Kind == ParameterKind.Trainable).Sum(static entry => entry.Length)
        ];
    }

    /// <inheritdoc/>
    public int FeatureCount { get; }

    /// <inheritdoc/>
    public int ClassCount { get; }

    /// <inheritdoc/>
    public float LearningRate { get; set; } = EngineRate;

    /// <inheritdoc/>
    public IReadOnlyList<UnitLayer> Layers => [];

    /// <summary>The learned tensors, followed by the running statistics.</summary>
    public ParameterLayout Layout => _trainer.Layout;

    /// <summary>The engine's model.</summary>
    public ITrainer Trainer => _trainer;

    /// <summary>The value that the heads of specialists read.</summary>
    public TapPoint FrontEnd { get; }

    /// <summary>The value that a computed last layer reads.</summary>
    public TapPoint LastHidden => field ??= TapPoint.LastHiddenOf((IGradientSource)_trainer);

    /// <summary>A pass whose only tap is <see cref="LastHidden"/>. It is opened when it is first needed.</summary>
    public IGradientPass HiddenPass => _hiddenPass ??= ((IGradientSource)_trainer).OpenPass([LastHidden.Name]);

    /// <summary>Identifies the model's file, whose frozen tensors are not among the parameters; 0 without a file.</summary>
    public ulong FileHash { get; init; }

    /// <summary>Runs the front with patches. It opens its trainer when it is first needed.</summary>
    public NetworkFront Front => _front ??= new(_open(), FrontEnd, _start, FeatureCount, ClassCount);

    /// <summary>A second network with the same start.</summary>
    public OwnNetwork Twin => _twin ??= new(_open(), _open, _shape, ClassCount);

    /// <inheritdoc/>
    public ReadOnlySpan<float> Parameters => _parameters;

    /// <inheritdoc/>
    public ReadOnlySpan<float> ParameterGradients => _pass.ParameterGradients;

    /// <summary>The settings for the trainers of such a network: one plain step on all rows.</summary>
    public static TrainingSpec TrainingOf(TrainingSpec job) =>
        new()
        {
            Runtime = job.Runtime,
            Threads = job.Threads,
            WeightDecay = job.WeightDecay,
            ClipNorm = job.ClipNorm ?? LongestGradient,
            LearningRate = EngineRate,
            Momentum = 0,
            BatchSize = null,
            Steps = 1,
        };

    /// <inheritdoc/>
    public void Load(ReadOnlySpan<float> parameters)
    {
        _trainer.Load(parameters);
        parameters.CopyTo(_parameters);
        Array.Clear(_velocity);
    }

    /// <inheritdoc/>
    public void Forward(ReadOnlyMemory<float> samples, Span<float> logits)
    {
        if (!samples.IsEmpty)
        {
            _pass.Forward(samples, logits);
        }
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> Activation(int tap) => _pass.Activation(tap);

    /// <inheritdoc/>
    public void Backward(ReadOnlySpan<float> logitGradients) => _pass.Backward(logitGradients);

    /// <inheritdoc/>
    public ReadOnlySpan<float> ActivationGradient(int tap) => _pass.ActivationGradient(tap);

    /// <inheritdoc/>
    /// <remarks>The running statistics stay as they are.</remarks>
    public void Step(ReadOnlySpan<float> logitGradients)
    {
        _pass.Step(logitGradients);
        TakeStep();
    }

    /// <summary>Makes a step on the cross-entropy of rows, with their own statistics and with dropout.</summary>
    public void Train(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels)
    {
        _trainer.Train(new("a batch", _shape, ClassCount, samples, labels.ToArray()), (ulong)_steps, CancellationToken.None);
        TakeStep();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _twin?.Dispose();
        _front?.Dispose();
        _hiddenPass?.Dispose();
        _pass.Dispose();
        _trainer.Dispose();
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Floats(_parameters);
        writer.Floats(_velocity);
        writer.Long(_steps);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        reader.Floats(_parameters);
        reader.Floats(_velocity);
        _steps = reader.Long();
        _trainer.Load(_parameters);
    }

    // A step that is not finite is dropped, because the network would never recover from it.
    private void TakeStep()
    {
        _steps++;
        _trainer.Save(_stepped);
        if (TensorPrimitives.IsFiniteAll<float>(_stepped))
        {
            var share = LearningRate / EngineRate;
            for (var at = 0; at < _velocity.Length; at++)
            {
                _velocity[at] = (Momentum * _velocity[at]) + (share * (_stepped[at] - _parameters[at]));
                _parameters[at] += _velocity[at];
            }

            _stepped.AsSpan(_velocity.Length).CopyTo(_parameters.AsSpan(_velocity.Length));
        }

        _trainer.Load(_parameters);
    }
}
