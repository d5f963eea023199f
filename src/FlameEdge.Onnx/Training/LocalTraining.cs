using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Training;

/// <summary>Trains on a dataset by feeding batches to the optimizer steps. Reuses its buffers in every round.</summary>
internal sealed class LocalTraining : IDisposable
{
    private readonly ClassifierModel _model;
    private readonly TrainingSpec _training;
    private readonly string _labels;
    private readonly StateBuffers _state;
    private readonly StepSession _session;
    private BatchFeed? _feed;

    /// <summary>Opens <paramref name="graph"/>, which reads the model's samples and their classes.</summary>
    public LocalTraining(ClassifierModel model, TrainingSpec training, TrainingGraph graph, StateBuffers state)
    {
        _model = model;
        _training = training;
        _state = state;
        _labels = graph.Data.Single(name => name != model.Input);
        _session = new StepSession(graph, state, model.Graph.Name, training.Threads);
    }

    /// <summary>Runs the steps of one round. <paramref name="data"/> must not be empty.</summary>
    public TrainingResult Run(Dataset data, ulong seed, CancellationToken cancellationToken)
    {
        _state.ResetOptimizer();
        var feed = FeedOf(data);
        feed.Start(seed);
        _session.Seed(seed);
        var stepCount = _training.Steps ?? checked(_training.Epochs * feed.BatchesPerEpoch);
        var loss = 0.0;
        for (var step = 0; step < stepCount; step++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            feed.Next();
            loss += _session.Step(isLast: step == stepCount - 1);
        }

        return new TrainingResult(data.Count, stepCount, stepCount == 0 ? 0 : loss / stepCount);
    }

    public void Dispose()
    {
        _feed?.Dispose();
        _session.Dispose();
    }

    // A worker trains on the same rows in every round, so the feed and its buffers are reused.
    private BatchFeed FeedOf(Dataset data)
    {
        if (_feed is not null && ReferenceEquals(_feed.Data, data))
        {
            return _feed;
        }

        _feed?.Dispose();
        _feed = BatchFeed.Of(_session, (_model.Input, _labels), _model.SampleShape, data, _training.BatchSize);
        return _feed;
    }
}
