using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Testing;

/// <summary>
/// A tiny engine of plain loops in double: softmax regression by full-batch gradient steps, or linear regression of measured values. What
/// role tests train with.
/// </summary>
public sealed class SoftmaxEngine : IEngine
{
    /// <inheritdoc/>
    public string Name => "test";

    /// <inheritdoc/>
    public string Version => "1";

    /// <inheritdoc/>
    public string? Notice { get; init; }

    /// <inheritdoc/>
    public bool PredictsNumbers => true;

    /// <summary>True to declare the last values, which are the biases, as running variances.</summary>
    public bool HasVariances { get; init; }

    /// <summary>Runs before each training, in the trainer's thread: a test may block or fault it. Dataset name and cancellation.</summary>
    public Action<string, CancellationToken>? OnTrain { get; init; }

    /// <summary>The same with the rows it is about to train on.</summary>
    public Action<Dataset, CancellationToken>? OnRows { get; init; }

    /// <summary>Sees the values that a trainer, or the aggregator's scoring, starts from.</summary>
    public Action<float[]>? OnLoaded { get; init; }

    /// <summary>Changes what a trainer learned, before it is read: a test may make it hostile. Dataset name and values.</summary>
    public Action<string, float[]>? OnTrained { get; init; }

    /// <summary>Runs when a model is disposed.</summary>
    public Action? OnDisposed { get; init; }

    /// <inheritdoc/>
    public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training) =>
        model.Kind == "softmax"
            ? new Trainer(this, sampleShape.Aggregate(1, (a, b) => a * b), classCount, training)
            : throw new ModelMismatchException("the test engine knows softmax only");

    private sealed class Trainer(SoftmaxEngine engine, int features, int classes, TrainingSpec training) : ITrainer, IGradientCorrection
    {
        private float[] _values = new float[(features + 1) * classes];
        private float[] _loaded = new float[(features + 1) * classes];
        private float[] _correction = [];
        private double _rate = training.LearningRate;

        public ParameterLayout Layout { get; } =
            ParameterLayout
                .Of([
                    ("weight", [features, classes], ParameterKind.Trainable),
                    ("bias", [classes], engine.HasVariances ? ParameterKind.Buffer : ParameterKind.Trainable),
                ])
                .WithVariances(static _ => true);

        public void Initialize(ulong seed) => _values = new float[_values.Length];

        public void Load(ReadOnlySpan<float> parameters)
        {
            _values = parameters.ToArray();
            _loaded = parameters.ToArray();
            engine.OnLoaded?.Invoke([.. _values]);
        }

        public void SetCorrection(ReadOnlySpan<float> correction) => _correction = correction.ToArray();

        public void ScaleLearningRate(double factor) => _rate = training.LearningRate * factor;

        public void Save(Span<float> parameters) => _values.CopyTo(parameters);

        public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken)
        {
            engine.OnTrain?.Invoke(data.Name, cancellationToken);
            engine.OnRows?.Invoke(data, cancellationToken);
            var steps = training.Steps ?? training.Epochs;
            var loss = 0.0;
            for (var step = 0; step < steps; step++)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var gradient = new double[_values.Length];
                loss += data.HasNumbers ? PassNumbers(data, gradient) : Pass(data, gradient, out _);
                for (var i = 0; i < _values.Length; i++)
                {
                    var pull = (training.Proximal * (_values[i] - _loaded[i])) + (_correction.Length == 0 ? 0 : _correction[i]);
                    _values[i] = (float)(_values[i] - (_rate * (gradient[i] + pull)));
                }
            }

            engine.OnTrained?.Invoke(data.Name, _values);
            return new TrainingResult(data.Count, steps, loss / steps);
        }

        public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken)
        {
            if (data.HasNumbers)
            {
                var score = new ScoreCounter(training, classes);
                for (var row = 0; row < data.Count; row++)
                {
                    score.Add(Array.ConvertAll(Outputs(data, row), static output => (float)output), data, row);
                }

                return score.ToResult();
            }

            var pairs = new long[classes * classes];
            var loss = Pass(data, null, out var right, pairs);
            return new EvaluationResult(data.Count, (double)right / data.Count, loss) { Matrix = ConfusionMatrix.Of(pairs) };
        }

        public void Dispose() => engine.OnDisposed?.Invoke();

        private double Pass(Dataset data, double[]? gradient, out int right, long[]? pairs = null)
        {
            right = 0;
            var loss = 0.0;
            for (var row = 0; row < data.Count; row++)
            {
                var label = data.Labels.Span[row];
                var scores = Outputs(data, row);
                var predicted = Array.IndexOf(scores, scores.Max());
                right += predicted == label ? 1 : 0;
                if (pairs is not null)
                {
                    pairs[(label * classes) + predicted]++;
                }

                var largest = scores.Max();
                var total = scores.Sum(score => Math.Exp(score - largest));
                loss += largest + Math.Log(total) - scores[label];
                for (var k = 0; gradient is not null && k < classes; k++)
                {
                    AddTo(gradient, data, row, k, ((Math.Exp(scores[k] - largest) / total) - (k == label ? 1 : 0)) / data.Count);
                }
            }

            return loss / data.Count;
        }

        // Slopes of the squares, or of Huber's loss, which are means over the outputs.
        private double PassNumbers(Dataset data, double[] gradient)
        {
            var loss = 0.0;
            for (var row = 0; row < data.Count; row++)
            {
                var outputs = Outputs(data, row);
                loss += Scoring.Loss(training, Array.ConvertAll(outputs, static output => (float)output), data, row);
                for (var k = 0; k < classes; k++)
                {
                    var error = outputs[k] - data.Targets.Span[(row * classes) + k];
                    AddTo(
                        gradient,
                        data,
                        row,
                        k,
                        (training.Loss == LossKind.MeanSquared ? 2 * error : Math.Clamp(error, -training.HuberDelta, training.HuberDelta))
                            / classes
                            / data.Count
                    );
                }
            }

            return loss / data.Count;
        }

        private double[] Outputs(Dataset data, int row)
        {
            var x = data.Features.Span.Slice(row * features, features);
            var outputs = new double[classes];
            for (var k = 0; k < classes; k++)
            {
                outputs[k] = _values[(features * classes) + k];
                for (var j = 0; j < features; j++)
                {
                    outputs[k] += x[j] * (double)_values[(j * classes) + k];
                }
            }

            return outputs;
        }

        private void AddTo(double[] gradient, Dataset data, int row, int output, double error)
        {
            var x = data.Features.Span.Slice(row * features, features);
            gradient[(features * classes) + output] += error;
            for (var j = 0; j < features; j++)
            {
                gradient[(j * classes) + output] += error * x[j];
            }
        }
    }
}
