using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Frozen;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Parameters;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Onnx.Solving;

/// <summary>Learns good parts from the patches of a frozen network. A picture's error is its largest distance. Not thread-safe.</summary>
internal sealed class PatchTrainer : ITrainer, ISummingTrainer, IModelExporter, IOnnxNetwork
{
    // The usual distances come from pictures at even steps. Their patches stay in memory, so the network runs once for each picture.
    private const int SampledValues = 4 << 20;
    private const int LeastSampled = 16;

    private readonly ConditionalWeakTable<Dataset, Dictionary<int, float[]>> _sampled = [];
    private readonly PatchNetwork _network;
    private readonly FrozenLayers _layers;
    private readonly UsualPatches _usual;
    private readonly float[] _model;

    /// <inheritdoc cref="PatchNetwork.Of" path="/exception"/>
    public PatchTrainer(ModelSpec spec, IReadOnlyList<int> sampleShape, TrainingSpec training)
    {
        _network = PatchNetwork.Of(spec, sampleShape);
        _usual = new(_network.Channels, _network.Rows * _network.Columns);
        _model = new float[Layout.Length];
        _usual.Initialize(_model);
        _layers = new(_network.Graph.Model, _network.Graph.Name, _network.SampleShape, training.Threads);
    }

    public ParameterLayout Layout => _usual.Model;

    public ISumSolver Solver => _usual;

    public string Extension => ".onnx";

    public void Initialize(ulong seed) => _usual.Initialize(_model);

    public void Load(ReadOnlySpan<float> parameters)
    {
        Layout.RequireLength(parameters);
        parameters.CopyTo(_model);
    }

    public void Save(Span<float> parameters)
    {
        Layout.RequireLength(parameters);
        _model.CopyTo(parameters);
    }

    /// <exception cref="NotSupportedException">Always: the aggregator solves the model, from <see cref="Sum"/>.</exception>
    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) =>
        throw new NotSupportedException("good parts are solved from the sums of all gateways, and cannot be trained on one");

    public void Sum(Dataset rows, Span<float> sums, CancellationToken cancellationToken)
    {
        RequireFit(rows);
        var count = Math.Min(rows.Count, Math.Max(LeastSampled, SampledValues / _usual.Width));
        SortedSet<int> sampled = [.. Enumerable.Range(0, count).Select(at => (int)((long)at * rows.Count / count))];
        var kept = _sampled.GetOrCreateValue(rows);
        var totals = new double[sums.Length];
        var isSecond = UsualPatches.NeedsDistances(_model);
        foreach (var row in isSecond ? sampled : Enumerable.Range(0, rows.Count))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var patches = kept.Remove(row, out var known) ? known : _layers.Run(rows, row, 1);
            if (isSecond)
            {
                foreach (var (place, distance) in _usual.MapOf(patches, _model).Index())
                {
                    totals[place] += distance;
                }
            }
            else
            {
                _usual.AddPatches(patches, totals);
                if (sampled.Contains(row))
                {
                    kept[row] = patches;
                }
            }
        }

        _layers.Rest();
        TensorPrimitives.Divide(totals, Math.Max(1, isSecond ? count : rows.Count), totals);
        TensorPrimitives.ConvertTruncating<double, float>(totals, sums);
    }

    /// <remarks>A model that is not complete scores no rows.</remarks>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken)
    {
        RequireFit(data);
        if (!UsualPatches.IsComplete(_model) || data.Count == 0)
        {
            return new(0, 0, 0);
        }

        var errors = new ErrorCounter();
        for (var row = 0; row < data.Count; row++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            errors.Add(TensorPrimitives.Max<float>(_usual.MapOf(_layers.Run(data, row, 1), _model)));
        }

        _layers.Rest();
        return errors.ToScoreOfPatches();
    }

    public void Export(string path)
    {
        using var file = File.Create(path);
        Exported().WriteTo(file);
    }

    /// <summary>The forward model with its present values, as a file's content.</summary>
    public byte[] Export() => Exported().ToByteArray();

    public ModelProto Exported() => Exported(_model);

    public ModelProto Exported(ReadOnlySpan<float> values)
    {
        Layout.RequireLength(values);
        return _network.With(_usual, values);
    }

    public void Dispose() => _layers.Dispose();

    private void RequireFit(Dataset data)
    {
        var values = (int)FrozenCut.WidthOf(_network.SampleShape);
        data.RequireFit(values, values, predictsNumbers: true);
    }
}
