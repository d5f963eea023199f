using System.Numerics.Tensors;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Parameters;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.OnlyScoring;

/// <summary>The model file of a job with <c>rounds.count: 0</c>. It can be scored, and never changes. Not thread-safe.</summary>
/// <remarks>Each worker has the file, so its parameters are only the bytes of its SHA-256. They identify it in checkpoints.</remarks>
internal sealed class ScoredFile : ITrainer, IModelExporter
{
    private readonly float[] _hash;
    private readonly int _outputs;
    private readonly TrainingSpec _training;
    private readonly ScoredGraph _graph;
    private readonly ScoredSession _session;
    private readonly CallGuard _calls;

    // A user's file gives measured values in their own unit, unless the job names their scale.
    private readonly bool _givesUnits;

    /// <summary>Reads the file, and tries it on made rows.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be read or run, takes other rows, or has other outputs.</exception>
    public ScoredFile(ModelSpec spec, IReadOnlyList<int> sampleShape, int outputs, TrainingSpec training)
    {
        var path = spec.Path ?? throw new ModelMismatchException("a model of kind onnx needs the path of its file");
        var name = Path.GetFileName(path);
        var model = ModelFile.Read(spec.Folder, path);
        var content = spec.Folder.ReadAllBytes(path);
        var described = ModelMetadata.DescriptionOf(model);
        var hash = SHA256.HashData(content);
        _hash = Array.ConvertAll(hash, static part => (float)part);
        _outputs = outputs;
        _training = training;
        _givesUnits = described is null && training.Predicts == PredictionKind.Number && !spec.HasLabelScale;
        Layout = ParameterLayout.Of([(Convert.ToHexStringLower(hash), [hash.Length], default)]);
        Predictor = described is { IsPredictor: true } ? PredictorFile.Parse(content, name).Content : null;
        _graph = ScoredGraph.Of(model, name, sampleShape, outputs, training.Predicts);
        using (var trial = new ScoredSession(_graph, name, outputs, training))
        {
            if (trial.GivesProbabilities() && described is null && training is { PredictsNumbers: false, Loss: LossKind.CrossEntropy })
            {
                _graph.AppendLogarithm();
            }
        }

        _session = new ScoredSession(_graph, name, outputs, training);
        _calls = new(this, _session.Dispose);
    }

    /// <inheritdoc/>
    public ParameterLayout Layout { get; }

    /// <inheritdoc/>
    public string Extension => ".onnx";

    /// <summary>The file's bytes if it is a <c>predictor.onnx</c>; otherwise null.</summary>
    public byte[]? Predictor { get; }

    /// <summary>True if the model has learned good parts from patches.</summary>
    public bool GivesMap => _graph.Places is not null;

    /// <summary>The description for a predictor that answers as the file does.</summary>
    public DataDescription Describe(DataDescription rows) =>
        _givesUnits && rows.Measured is { } labels ? rows with { Measured = [.. labels.Select(static label => label.InOwnUnit())] } : rows;

    /// <summary>The network from prepared rows to logits, as a file's content.</summary>
    public byte[] Export() => _graph.Model.ToByteArray();

    /// <inheritdoc/>
    public void Export(string path) => File.WriteAllBytes(path, Export());

    /// <inheritdoc/>
    public void Initialize(ulong seed)
    {
        // The file has all values.
    }

    /// <inheritdoc/>
    public void Load(ReadOnlySpan<float> parameters) => Layout.RequireLength(parameters);

    /// <inheritdoc/>
    public void Save(Span<float> parameters) => _hash.CopyTo(parameters);

    /// <inheritdoc/>
    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) =>
        throw new TopologyException("the job was read with rounds.count 0, so its model cannot learn; raise the count in its file");

    /// <inheritdoc/>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken)
    {
        using var call = _calls.Enter();
        data.RequireFit(_session.Width, _outputs, _training.PredictsNumbers);
        _graph.Codes?.Require(data);
        if (GivesMap && data.Count > 0)
        {
            return EvaluateMaps(data, cancellationToken);
        }

        var score = new ScoreCounter(_training, _outputs);
        var rowsAtOnce = Scoring.RowsAtOnce(_session.Width);
        float[] buffer = [];
        for (var first = 0; first < data.Count; first += rowsAtOnce)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var count = Math.Min(rowsAtOnce, data.Count - first);
            var answers = _session.Run(data.RowsAt(first, count, ref buffer), count);
            for (var at = 0; _givesUnits && at < answers.Length; at++)
            {
                answers[at] = data.ScoredLabels[at % _outputs].Scaled(answers[at]);
            }

            for (var row = 0; row < count; row++)
            {
                score.Add(answers.AsSpan(row * _outputs, _outputs), data, first + row);
            }
        }

        return score.ToResult();
    }

    /// <inheritdoc/>
    public void Dispose() => _calls.Close();

    private EvaluationResult EvaluateMaps(Dataset data, CancellationToken cancellationToken)
    {
        var errors = new ErrorCounter();
        float[] buffer = [];
        for (var row = 0; row < data.Count; row++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            errors.Add(TensorPrimitives.Max<float>(_session.Run(data.RowsAt(row, 1, ref buffer), 1)));
        }

        return errors.ToScoreOfPatches();
    }
}
