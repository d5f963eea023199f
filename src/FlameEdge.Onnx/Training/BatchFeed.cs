using FlameEdge.Models;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Feeds the rows of a dataset to a session in batches. Reuses its buffers in every round.</summary>
internal abstract class BatchFeed(Dataset data) : IDisposable
{
    public Dataset Data => data;

    /// <summary>The number of batches in one epoch.</summary>
    public abstract int BatchesPerEpoch { get; }

    /// <summary>Restarts the feed. The order of rows depends only on <paramref name="seed"/>.</summary>
    public abstract void Start(ulong seed);

    /// <summary>Binds the next batch.</summary>
    public abstract void Next();

    public abstract void Dispose();

    /// <summary>
    /// Creates a feed for <paramref name="data"/>. If one batch holds all rows, they are used in order without a copy. Otherwise they are
    /// shuffled for every epoch.
    /// </summary>
    /// <param name="session">The session that receives the batches.</param>
    /// <param name="inputs">The names of the session's inputs for samples and labels.</param>
    /// <param name="sampleShape">Dimensions of one sample as the model wants them.</param>
    /// <param name="data">The rows; at least one.</param>
    /// <param name="batchSize">Rows per batch; the last one of an epoch may be shorter. Null for all.</param>
    public static BatchFeed Of(
        StepSession session,
        (string Samples, string Labels) inputs,
        IReadOnlyList<int> sampleShape,
        Dataset data,
        int? batchSize
    ) =>
        batchSize is { } size && size < data.Count
            ? new ShuffledFeed(session, inputs, sampleShape, data, size)
            : new WholeFeed(session, inputs, sampleShape, data);

    /// <summary>Wraps managed memory in a tensor whose first axis is the rows.</summary>
    protected static OrtValue Tensor<T>(Memory<T> memory, int rows, IReadOnlyList<int>? sampleShape = null)
        where T : unmanaged =>
        OrtValue.CreateTensorValueFromMemory(
            OrtMemoryInfo.DefaultInstance,
            memory,
            [rows, .. (sampleShape ?? []).Select(size => (long)size)]
        );
}
