using FlameEdge.Collaborative.Stored;

namespace FlameEdge.Collaborative.Bench;

/// <summary>
/// The baseline in which one network learns the batches of all sites. It shows the best that sharing could achieve, and the cost of moving
/// the data.
/// </summary>
internal static class CentralBaseline
{
    private const int Before = 150;
    private const int CountedBatches = 100;
    private const int ModelEvery = 10;

    /// <summary>
    /// Returns the accuracies on the target's test rows, and the bytes of 100 batches. All sites upload their rows as floats, and download
    /// the model every ten batches.
    /// </summary>
    public static RunResult Run(StreamData data, StreamWorkload workload, float learningRate, CancellationToken cancellationToken)
    {
        var run = new StreamRun(data, new RunOptions(new CanoeSettings { LearningRate = learningRate, Collaborates = false }));
        for (var batch = 0; batch < Before; batch++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            run.LearnTogether(stream: null, batch);
        }

        var result = new RunResult([
            [],
        ]);
        for (var batch = 0; batch < workload.Batches; batch++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            run.LearnTogether(workload.Streams[0], batch);
            result.Accuracies[0].Add(run.TargetAccuracy(workload.Streams[0], batch));
        }

        var model = run.Networks[0];
        var rows = CountedBatches * data.Base.Batch;
        var models = CountedBatches / ModelEvery;
        result.PayloadBytes = 4L * data.Base.Sites.Count * ((rows * model.FeatureCount) + (models * model.Parameters.Length));
        return result;
    }
}
