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
    private readonly ConditionalWeakTable<Dataset, RowBlock?[]> _blocks = [];
    private readonly float[] _model = new float[shape.Model.Length];
    private DeviceSums? _sums;
    private RowSlopes? _slopes;

    public TreeShape Shape => shape;

    /// <inheritdoc/>
    public ParameterLayout Layout { get; } = shape.Model;

    private TreeModel Model => new(shape, _model);

    /// <inheritdoc/>
    /// <remarks>The model has no trees. The seed gives the plan of the first round.</remarks>
    public void Initialize(ulong seed)
    {
        var empty = new float[_model.Length];
        TreePlan.Draw(shape, seed, new float[shape.Features], empty);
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
            foreach (var (_, blocks) in _blocks)
            {
                Array.ForEach(blocks, block => block?.ForgetTrees());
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
        Sum([rows], update, cancellationToken);

    /// <summary>Writes the update for the rows of several datasets.</summary>
    public TrainingResult Sum(ReadOnlySpan<Dataset> datasets, Span<float> update, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(update.Length, new SumPlaces(shape).Length, nameof(update));
        _sums ??= new(shape);
        _slopes ??= new(shape.Outputs, training);
        _sums.Clear();
        var loss = 0.0;
        var count = 0;
        foreach (var rows in datasets)
        {
            rows.RequireFit(shape.Features, shape.Outputs, training.PredictsNumbers);
            count += rows.Count;
            foreach (var block in BlocksOf(rows, cancellationToken))
            {
                loss += _slopes.Compute(block, rows);
                _sums.Add(Model, block, _slopes);
            }
        }

        _sums.Write(Math.Max(count, 1), update);
        return count == 0 ? new(0, 0, 0) : new(count, 1, loss / count);
    }

    /// <inheritdoc/>
    /// <exception cref="DatasetException">The rows are not what the model was opened for.</exception>
    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken)
    {
        data.RequireFit(shape.Features, shape.Outputs, training.PredictsNumbers);
        var score = new ScoreCounter(training, shape.Outputs);
        var outputs = new float[shape.Outputs];
        foreach (var block in BlocksOf(data, cancellationToken))
        {
            for (var row = 0; row < block.Count; row++)
            {
                for (var output = 0; output < outputs.Length; output++)
                {
                    outputs[output] = (float)block.Outputs(output)[row];
                }

                score.Add(outputs, data, block.First + row);
            }
        }

        return score.ToResult();
    }

    /// <inheritdoc/>
    public void Dispose() => _blocks.Clear();

    // Each block has the outputs of the loaded model.
    private IEnumerable<RowBlock> BlocksOf(Dataset data, CancellationToken cancellationToken)
    {
        var blocks = _blocks.GetValue(data, static data => new RowBlock?[(data.Count + (long)RowBlock.MaxRows - 1) / RowBlock.MaxRows]);
        for (var i = 0; i < blocks.Length; i++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var block = blocks[i] ??= new(data, i * RowBlock.MaxRows, shape.Outputs);
            block.AddNewTrees(Model);
            yield return block;
        }
    }
}
