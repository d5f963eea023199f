using FlameEdge.Data.Csv;
using FlameEdge.Data.Vibration;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Fairness;

/// <summary>
/// The client's side of FedGFT: mini-batch training whose loss includes each row's share of the penalty on the global model's bias.
/// </summary>
/// <remarks>
/// The terms of all clients from the previous round give the slope of the bias for each score. The weighted sum of these shares is the
/// penalty's gradient, so no client needs rows of both groups. Not thread-safe. Dispose it before its trainer.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2305.09931">Wang et al. 2023, "Mitigating Group Bias in Federated Learning: Beyond Local
/// Fairness"</seealso>
internal sealed class FairTraining : IDisposable
{
    private const int RowsAtOnce = 256;
    private readonly FairnessSpec _spec;
    private readonly TrainingSpec _training;
    private readonly Dataset _data;
    private readonly IGradientPass _pass;
    private readonly BatchOrder _order;
    private readonly bool[] _isPositive;
    private readonly bool[] _isInGroup;
    private readonly float[] _features;
    private readonly float[] _logits;
    private readonly float[] _slopes;

    /// <param name="spec">The job's fairness settings.</param>
    /// <param name="trainer">A trainer that was opened for <paramref name="data"/>.</param>
    /// <param name="data">The training rows, at least one.</param>
    /// <param name="column">The column of the feature that separates the groups.</param>
    /// <param name="training">This worker's training settings. The loss is the cross-entropy.</param>
    /// <exception cref="TopologyException">The engine does not support FedGFT, or the data lacks the positive class.</exception>
    public FairTraining(FairnessSpec spec, ITrainer trainer, Dataset data, int column, TrainingSpec training)
    {
        if (spec.Positive >= data.ClassCount)
        {
            throw new TopologyException(
                $"optimizer: fedgft: positive is {spec.Positive}, and dataset '{data.Name}' has the classes 0 to {data.ClassCount - 1}; name one of them"
            );
        }

        _spec = spec;
        _training = training;
        _data = data;
        _pass = (trainer as IGradientSource)?.OpenPass([])
            ?? throw new TopologyException(
                "optimizer: fedgft adds to the loss of single rows, which the runtime cannot do; set training.runtime to onnx or torch"
            );
        _order = new BatchOrder(data.Count, training.BatchSize);
        _isPositive = [.. data.Labels.ToArray().Select(label => label == spec.Positive)];
        _isInGroup =
        [
            .. Enumerable.Range(0, data.Count).Select(row => data.Features.Span[(row * data.FeatureCount) + column] > spec.Above),
        ];
        _features = new float[_order.Size * data.FeatureCount];
        var rows = Math.Max(_order.Size, Math.Min(RowsAtOnce, data.Count));
        _logits = new float[rows * data.ClassCount];
        _slopes = new float[_order.Size * data.ClassCount];
    }

    /// <summary>
    /// The terms of this client's rows under the model that the last training started from. They are sent with the change.
    /// </summary>
    public FairnessTerms Terms { get; private set; }

    /// <summary>A group with fewer rows adds nothing to the <see cref="Terms"/>.</summary>
    public RowFloor Floor { get; init; }

    /// <summary>The column of the fairness feature in a dataset.</summary>
    /// <exception cref="TopologyException">The dataset does not list its features, or lacks this one.</exception>
    public static int ColumnOf(FairnessSpec spec, DatasetSpec dataset)
    {
        List<string> names = dataset.Source is { Format: "vibration" }
            ? [.. VibrationFeatures.Names]
            : [.. (dataset.Source?.Features ?? []).SelectMany(FeatureColumn.Names)];
        if (dataset.Source?.Window is { } window)
        {
            names = [.. names.SelectMany(name => WindowNames.Of(name, window.UsedFeatures, []))];
        }

        return names.IndexOf(spec.Feature) is var column and >= 0
            ? column
            : throw new TopologyException(
                $"optimizer: fedgft: dataset '{dataset.Id}' names no feature '{spec.Feature}'; "
                    + (names.Count == 0 ? "list its features" : $"it has {string.Join(", ", names)}")
            );
    }

    /// <summary>Measures the terms, then trains with the job's training settings.</summary>
    /// <param name="known">The terms of all clients from the previous round.</param>
    /// <param name="seed">Decides the batches.</param>
    public TrainingResult Train(FairnessTerms known, ulong seed, CancellationToken cancellationToken)
    {
        Measure(cancellationToken);
        _order.Start(seed);
        var steps = _training.Steps ?? checked(_training.Epochs * _order.BatchesPerEpoch);
        var loss = 0.0;
        for (var step = 0; step < steps; step++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var rows = _order.Next();
            for (var i = 0; i < rows.Length; i++)
            {
                _data
                    .Features.Span.Slice(rows[i] * _data.FeatureCount, _data.FeatureCount)
                    .CopyTo(_features.AsSpan(i * _data.FeatureCount));
            }

            var outputs = _logits.AsSpan(0, rows.Length * _data.ClassCount);
            _pass.Forward(_features.AsMemory(0, rows.Length * _data.FeatureCount), outputs);
            var gradient = _slopes.AsSpan(0, outputs.Length);
            loss += Slopes(known, rows, outputs, gradient);
            _pass.Step(gradient);
        }

        return new TrainingResult(_data.Count, steps, steps == 0 ? 0 : loss / steps);
    }

    /// <inheritdoc/>
    public void Dispose() => _pass.Dispose();

    /// <summary>Writes the gradient of the batch's mean loss and penalty, and returns the mean cross-entropy.</summary>
    internal double Slopes(FairnessTerms known, ReadOnlySpan<int> rows, ReadOnlySpan<float> outputs, Span<float> gradient)
    {
        var loss = 0.0;
        var penalty = known.PenaltySlope(_spec);
        var classes = _data.ClassCount;
        Span<double> shares = classes <= 64 ? stackalloc double[classes] : new double[classes];
        for (var i = 0; i < rows.Length; i++)
        {
            var own = outputs.Slice(i * classes, classes);
            var row = rows[i];
            var label = _data.Labels.Span[row];
            loss += Scoring.CrossEntropy(own, label);
            Softmax(own, shares);
            var score = shares[_spec.Positive];
            var pull = penalty * known.SlopeOf(_spec.Fair, _isPositive[row], _isInGroup[row]) * score;
            for (var k = 0; k < classes; k++)
            {
                var slope = shares[k] - (k == label ? 1 : 0) + (pull * ((k == _spec.Positive ? 1 : 0) - shares[k]));
                gradient[(i * classes) + k] = (float)(slope / rows.Length);
            }
        }

        return loss / rows.Length;
    }

    private static void Softmax(ReadOnlySpan<float> outputs, Span<double> shares)
    {
        var largest = (double)outputs[Scoring.ArgMax(outputs)];
        var sum = 0.0;
        for (var k = 0; k < outputs.Length; k++)
        {
            shares[k] = Math.Exp(outputs[k] - largest);
            sum += shares[k];
        }

        for (var k = 0; k < outputs.Length; k++)
        {
            shares[k] /= sum;
        }
    }

    private void Measure(CancellationToken cancellationToken)
    {
        var scores = new double[_data.Count];
        var shares = new double[_data.ClassCount];
        for (var start = 0; start < _data.Count; start += RowsAtOnce)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var count = Math.Min(RowsAtOnce, _data.Count - start);
            var outputs = _logits.AsSpan(0, count * _data.ClassCount);
            _pass.Forward(_data.Features.Slice(start * _data.FeatureCount, count * _data.FeatureCount), outputs);
            for (var row = 0; row < count; row++)
            {
                Softmax(outputs.Slice(row * _data.ClassCount, _data.ClassCount), shares);
                scores[start + row] = shares[_spec.Positive];
            }
        }

        var terms = FairnessTerms.Of(_spec.Fair, scores, _isPositive, _isInGroup);
        terms = IsSmall(group: true) ? terms with { A = 0, B = 0 } : terms;
        Terms = IsSmall(group: false) ? terms with { C = 0, D = 0 } : terms;
    }

    private bool IsSmall(bool group)
    {
        var positives = _isPositive.Where((_, row) => _isInGroup[row] == group).ToList();
        var sumsPositives = _spec.Fair is FairnessSpec.Opportunity or FairnessSpec.Calibration;
        return Floor.Withholds(positives.Count) || (sumsPositives && Floor.Withholds(positives.Count(static isPositive => isPositive)));
    }
}
