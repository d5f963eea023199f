using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Evaluation;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Frozen;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Losses;
using FlameEdge.Onnx.Optimizers;
using FlameEdge.Onnx.Solving;
using FlameEdge.Onnx.Training;
using FlameEdge.Parameters;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx;

/// <summary>A model that ONNX Runtime trains. Each worker has its own; only <see cref="Dispose"/> is thread-safe.</summary>
/// <remarks>
/// Parameters lie in one contiguous buffer that the runtime reads and writes in place; training allocates nothing that grows with
/// the model. The same seed, parameters, data and thread count give the same bits on the same machine.
/// </remarks>
internal sealed class OnnxTrainer : ITrainer, IModelExporter, IGradientSource, IGradientCorrection, ISummingTrainer, IOnnxNetwork
{
    private const string LabelsName = "labels";

    private readonly ClassifierModel _model;
    private readonly int _classCount;
    private readonly int _featureCount;
    private readonly TrainingSpec _training;
    private readonly StateBuffers _state;
    private readonly FrozenFront? _front;
    private readonly ClassSums? _sums;
    private readonly CallGuard _calls;

    // The sessions for the whole model, and for the head behind its frozen layers.
    private readonly Dictionary<ClassifierModel, LocalTraining> _trainings = [];
    private readonly Dictionary<ClassifierModel, Scorer> _scorers = [];
    private StepRule _rule;

    internal OnnxTrainer(ClassifierModel model, int classCount, TrainingSpec training)
    {
        _model = model;
        _classCount = classCount;
        _featureCount = model.SampleShape.Aggregate(1, (product, size) => checked(product * size));
        _training = training;
        _rule = StepRule.Of(training);

        _front = FrozenFront.Of(model, training.Threads);
        _sums = model.IsSolved ? SumsOf(model, _front, classCount) : null;
        var trained = _front?.Head ?? model;
        var graph = GraphOf(trained);
        Layout = graph.ToLayout();
        _state = new StateBuffers(Layout, _rule);
        _trainings[trained] = new LocalTraining(trained, training, graph, _state);
        _calls = new(this, Free);
    }

    public ParameterLayout Layout { get; }

    public string? Notice => _model.Notice;

    public string Extension => ".onnx";

    /// <inheritdoc/>
    /// <remarks>
    /// The tap points are the float32 results of the operators. Their names come from the model file, or from the graph that is built for a
    /// declared model.
    /// </remarks>
    public IReadOnlyList<TapPoint> TapPoints => field ??= Evaluation.TapPoints.Of(_model);

    ISumSolver? ISummingTrainer.Solver => _sums;

    /// <summary>The name of the logits in the exported model.</summary>
    internal string LogitsName => _model.Logits;

    public void Initialize(ulong seed)
    {
        using var call = _calls.Enter();
        _model.Start(seed, Layout, _state.Parameters);
        _state.Received();
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The length is not that of the layout.</exception>
    public void Load(ReadOnlySpan<float> parameters)
    {
        using var call = _calls.Enter();
        Layout.RequireLength(parameters);
        parameters.CopyTo(_state.Parameters);
        Layout.KeepVariancesPositive(_state.Parameters);
        _state.Received();
    }

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">The length is not that of the layout.</exception>
    public void Save(Span<float> parameters)
    {
        using var call = _calls.Enter();
        Layout.RequireLength(parameters);
        _state.Parameters.CopyTo(parameters);
    }

    public void ScaleLearningRate(double factor)
    {
        _calls.ThrowIfClosed();
        _state.RateFactor = factor;
    }

    /// <inheritdoc/>
    /// <remarks>The training graph is rebuilt whenever the correction is turned on or off.</remarks>
    public void SetCorrection(ReadOnlySpan<float> correction)
    {
        using var call = _calls.Enter();
        if (!correction.IsEmpty)
        {
            Layout.RequireLength(correction);
            _state.Correct(correction);
        }

        if (_rule.IsCorrected == correction.IsEmpty)
        {
            _rule = _rule with { IsCorrected = !correction.IsEmpty };
            Close(_trainings);
        }
    }

    /// <inheritdoc/>
    /// <remarks>The optimizer's state starts at zero. For an empty dataset, the result has no samples, no steps and the loss 0.</remarks>
    /// <exception cref="DatasetException">The rows do not fit the model's inputs or outputs.</exception>
    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken)
    {
        using var call = _calls.Enter();
        RequireBuiltInLoss();
        RequireFit(data);
        var (model, rows) = Shortened(data);
        if (!_trainings.TryGetValue(model, out var local))
        {
            local = new LocalTraining(model, _training, GraphOf(model), _state);
            _trainings.Add(model, local);
        }

        return rows.Count == 0 ? new TrainingResult(0, 0, 0) : local.Run(rows, seed, cancellationToken);
    }

    void ISummingTrainer.Sum(Dataset rows, Span<float> sums, CancellationToken cancellationToken)
    {
        using var call = _calls.Enter();
        RequireFit(rows);
        _sums!.Sum(_front!.Through(rows, cancellationToken), rows.Labels.Span, sums); // Only a solved model is asked, and it has both.
    }

    /// <inheritdoc/>
    /// <remarks>Without rows the score is 0.</remarks>
    /// <exception cref="DatasetException">The rows do not fit the model's inputs or outputs.</exception>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken)
    {
        using var call = _calls.Enter();
        RequireBuiltInLoss();
        RequireFit(data);
        var (model, rows) = Shortened(data);
        if (!_scorers.TryGetValue(model, out var scorer))
        {
            scorer = new Scorer(model, _state, _classCount, _training);
            _scorers.Add(model, scorer);
        }

        return scorer.Score(rows, cancellationToken);
    }

    public IGradientPass OpenPass(IReadOnlyList<string> taps)
    {
        using var call = _calls.Enter();
        var points = taps.Select(name =>
            TapPoints.FirstOrDefault(point => point.Name == name)
            ?? throw new ArgumentException($"{_model.Graph.Name} has no tap point '{name}'", nameof(taps))
        );
        return new GuardedPass(new GradientPass(_model, _state, _classCount, [.. points], () => _rule, _training.Threads), _calls);
    }

    public void Export(string path)
    {
        var model = SlicedCopies.Join(Exported());
        using var file = File.Create(path);
        model.WriteTo(file);
    }

    ModelProto IOnnxNetwork.Exported() => SlicedCopies.Join(Exported());

    ModelProto IOnnxNetwork.Exported(ReadOnlySpan<float> values) => SlicedCopies.Join(Exported(values));

    /// <summary>The forward model with its present parameters, as a file's content.</summary>
    internal byte[] Export() => SlicedCopies.Join(Exported()).ToByteArray();

    /// <summary>The forward model with its present parameters.</summary>
    internal ModelProto Exported()
    {
        using var call = _calls.Enter();
        return Exported(_state.Parameters);
    }

    /// <summary>The forward model with these parameters. The trainer keeps its own.</summary>
    /// <exception cref="ModelMismatchException">The parameters belong to another model.</exception>
    internal ModelProto Exported(ReadOnlySpan<float> given)
    {
        if (given.Length != Layout.Length)
        {
            throw new ModelMismatchException($"{_model.Graph.Name} has {Layout.Length} parameters in ONNX, not {given.Length}");
        }

        var parameters = MemoryMarshal.AsBytes(given).ToArray();
        Layout.KeepVariancesPositive(MemoryMarshal.Cast<byte, float>(parameters.AsSpan()));
        var model = EvaluationForm.Of(_model.Graph).Model.Clone();
        var stored = model.Graph.Initializer.Index().ToDictionary(pair => pair.Item.Name, pair => pair.Index);
        foreach (var entry in Layout.Entries)
        {
            var tensor = Tensors.Of(entry.Name, entry.Shape.Select(size => (long)size), ReadOnlySpan<float>.Empty);
            tensor.RawData = UnsafeByteOperations.UnsafeWrap(
                parameters.AsMemory(entry.Offset * sizeof(float), entry.Length * sizeof(float))
            );
            model.Graph.Initializer[stored[entry.Name]] = tensor;
        }

        return model;
    }

    /// <summary>Frees the native memory after the running calls. Later calls throw <see cref="ObjectDisposedException"/>.</summary>
    /// <remarks>Any thread may call it, also more than once. It does not wait.</remarks>
    public void Dispose() => _calls.Close();

    private static ClassSums SumsOf(ClassifierModel model, FrozenFront? front, int classCount)
    {
        if (front?.Head is { SampleShape: [var width], Graph.Graph.Node: [{ OpType: "Gemm" }] })
        {
            return new(classCount, width);
        }

        front?.Dispose();
        throw new ModelMismatchException(
            $"{model.Graph.Name} has no frozen layers that give each row its features on their own; write lastLayer: {LastLayers.Scaled}"
        );
    }

    private void Free()
    {
        Close(_scorers);
        Close(_trainings);
        _front?.Dispose();
        _state.Dispose();
    }

    // A model with an own loss may still be opened here, to write its files.
    private void RequireBuiltInLoss()
    {
        if (_training.OwnLoss is { } loss)
        {
            throw new ModelMismatchException(
                $"the own loss '{loss}' needs the torch runtime; open the model with a TorchEngine that adds it"
            );
        }
    }

    private void RequireFit(Dataset data)
    {
        data.RequireFit(_featureCount, _classCount, _training.PredictsNumbers);
        _model.Codes?.Require(data);
    }

    private static void Close<T>(Dictionary<ClassifierModel, T> sessions)
        where T : IDisposable
    {
        foreach (var session in sessions.Values)
        {
            session.Dispose();
        }

        sessions.Clear();
    }

    private (ClassifierModel Model, Dataset Rows) Shortened(Dataset data) =>
        _front?.OutputsOf(data) is { } outputs ? (_front.Head, outputs) : (_model, data);

    private TrainingGraph GraphOf(ClassifierModel model) =>
        new(model.Graph, model.Trainables, JobLoss.Of(_training, model.Logits, LabelsName), _rule);
}
