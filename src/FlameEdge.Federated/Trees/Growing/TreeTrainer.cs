using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>A trainer's side of boosted trees: it scores the model, and sums its rows for the next round. Not thread-safe.</summary>
/// <remarks>The same model and rows give the same sums on every processor, whatever the trainer has loaded before.</remarks>
internal sealed class TreeTrainer(TreeShape shape, TrainingSpec training) : ITrainer
{
    // A dataset's bins and outputs stay for as long as the dataset does, so a round adds only the new trees.
    private readonly ConditionalWeakTable<Dataset, BinnedRows> _binned = [];
    private readonly float[] _model = new float[shape.Model.Length];
    private DeviceSums? _sums;
    private BlockBatch? _batch;
    private RowSlopes? _slopes;
    private float[]? _outputs;

    public TreeShape Shape => shape;

    /// <inheritdoc/>
    public ParameterLayout Layout { get; } = shape.Model;

    private TreeModel Model => new(shape, _model);

    /// <inheritdoc/>
    /// <remarks>The model has no trees. The seed gives the plan of the first round.</remarks>
    public void Initialize(ulong seed)
    {
        var empty = new float[_model.Length];
        TreePlan.Draw(shape, seed, new(new float[shape.Features]), empty);
        Load(empty);
    }

    /// <inheritdoc/>
    /// <exception cref="PayloadException">The model is damaged. The trainer keeps the one that it had.</exception>
    public void Load(ReadOnlySpan<float> parameters)
    {
        var loaded = new TreeModel(shape, parameters);
        loaded.Check();
        if (!loaded.Continues(Model))
        {
            foreach (var (_, rows) in _binned)
            {
                rows.ForgetTrees();
            }
        }

        parameters.CopyTo(_model);
    }

    /// <inheritdoc/>
    public void Save(Span<float> parameters)
    {
        Layout.RequireLength(parameters);
        _model.CopyTo(parameters);
    }

    /// <inheritdoc/>
    /// <exception cref="NotSupportedException">Always: trees grow on the aggregator, from sums.</exception>
    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) =>
        throw new NotSupportedException("trees grow from the sums of all gateways and cannot be trained on one. Use model: { kind: mlp }");

    /// <summary>Writes the update for the loaded model: the sums of the rows, divided by their number. Without rows it is zero.</summary>
    /// <param name="rows">Standardized rows.</param>
    /// <param name="update">Has the layout <see cref="TreeShape.Sums"/>.</param>
    /// <returns>The rows, one step, and the mean loss of the loaded model.</returns>
    /// <exception cref="DatasetException">The rows are not what the model was opened for.</exception>
    public TrainingResult Sum(Dataset rows, Span<float> update, CancellationToken cancellationToken) =>
        Sum([rows], update, threads: 1, floor: default, cancellationToken);

    /// <summary>Writes the update for the rows of several datasets. The number of threads changes no bit.</summary>
    /// <remarks>Only the first dataset is surveyed. Otherwise the difference of two updates could show a whole held-out row.</remarks>
    public TrainingResult Sum(
        ReadOnlySpan<Dataset> datasets,
        Span<float> update,
        int threads,
        RowFloor floor,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(update.Length, new SumPlaces(shape).Length, nameof(update));
        _sums ??= new(shape);
        _batch ??= new(shape, training, _model);
        var count = 0;
        foreach (var rows in datasets)
        {
            count += rows.Count;
        }

        _sums.Clear(count);
        var loss = 0.0;
        foreach (var rows in datasets)
        {
            _batch.Add(Binned(rows), _sums, ref loss, threads, cancellationToken);
        }

        var range = SurveyRange.Of(shape, Model.Grown);
        var survey = range.Count > 0 ? new DeviceSurvey(shape, training, Binned(datasets[0]), range, floor) : null;
        survey?.AddTo(_sums, Model, cancellationToken);
        _sums.Write(Model, Math.Max(count, 1), floor, update);
        survey?.Complete(update, Model, cancellationToken);
        return count == 0 ? new(0, 0, 0) : new(count, 1, loss / count);
    }

    /// <inheritdoc/>
    /// <exception cref="DatasetException">The rows are not what the model was opened for.</exception>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) =>
        data.HasNumbers ? ScoreNumbers(data, cancellationToken) : ScoreClasses(data, cancellationToken);

    /// <summary>The mean absolute error in the first measured value, in its unit. It costs less than a whole score.</summary>
    /// <exception cref="DatasetException">The rows are not what the model was opened for.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double MeanError(Dataset data, CancellationToken cancellationToken)
    {
        var measured = data.Measured ?? throw new ArgumentException("the rows have no measured values", nameof(data));
        var predicted = new double[RowBlock.MaxRows * shape.Outputs];
        var sum = 0.0;
        foreach (var block in BlocksOf(data, cancellationToken))
        {
            measured.Predict(OutputsOf(block), block.First, predicted);
            var values = measured.Values.Span.Slice(block.First * shape.Outputs, block.Count * shape.Outputs);
            for (var place = 0; place < values.Length; place += shape.Outputs)
            {
                sum += Math.Abs(predicted[place] - values[place]);
            }
        }

        return sum / data.Count;
    }

    /// <inheritdoc/>
    public void Dispose() => _binned.Clear();

    private EvaluationResult ScoreNumbers(Dataset data, CancellationToken cancellationToken)
    {
        var score = new ScoreCounter(training, shape.Outputs);
        foreach (var block in BlocksOf(data, cancellationToken))
        {
            score.AddRows(OutputsOf(block), data, block.First, block.Count);
        }

        return score.ToResult();
    }

    // The loss is that of the sums, which vector instructions compute.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private EvaluationResult ScoreClasses(Dataset data, CancellationToken cancellationToken)
    {
        _slopes ??= new(shape.Outputs, training);
        var width = shape.Outputs;
        var classes = new ClassCounter(width);
        var loss = 0.0;
        foreach (var block in BlocksOf(data, cancellationToken))
        {
            var labels = data.Labels.Span.Slice(block.First, block.Count);
            var outputs = OutputsOf(block);
            loss += _slopes.CrossEntropy(block, labels);
            for (var row = 0; row < labels.Length; row++)
            {
                classes.Add(labels[row], ClassWeights.Choose(data.ClassWeights, training.Loss, outputs.Slice(row * width, width)));
            }
        }

        var matrix = classes.ToMatrix();
        return data.Count == 0 ? new(0, 0, 0) : new(data.Count, (double)matrix.Right / data.Count, loss / data.Count) { Matrix = matrix };
    }

    private ReadOnlySpan<float> OutputsOf(RowBlock block)
    {
        _outputs ??= new float[RowBlock.MaxRows * shape.Outputs];
        var outputs = _outputs.AsSpan(0, block.Count * shape.Outputs);
        block.CopyOutputs(outputs);
        return outputs;
    }

    private BinnedRows Binned(Dataset data)
    {
        data.RequireFit(shape.Features, shape.Outputs, training.PredictsNumbers);
        return _binned.GetValue(data, static data => new(data));
    }

    // Each block has the outputs of the loaded model.
    private IEnumerable<RowBlock> BlocksOf(Dataset data, CancellationToken cancellationToken)
    {
        var rows = Binned(data);
        for (var index = 0; index < rows.BlockCount; index++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            yield return rows.BlockAt(index, Model);
        }
    }
}
