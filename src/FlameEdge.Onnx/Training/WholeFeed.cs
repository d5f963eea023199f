using System.Runtime.InteropServices;
using FlameEdge.Models;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Feeds all rows as one batch, in their order and directly from the dataset's memory.</summary>
internal sealed class WholeFeed : BatchFeed
{
    private readonly OrtValue _samples;
    private readonly OrtValue _labels;

    public WholeFeed(StepSession session, (string Samples, string Labels) inputs, IReadOnlyList<int> sampleShape, Dataset data)
        : base(data)
    {
        // The runtime only reads its inputs, so the dataset's own memory may serve as one.
        _samples = Tensor(MemoryMarshal.AsMemory(data.Features), data.Count, sampleShape);
        _labels = data.HasNumbers
            ? Tensor(MemoryMarshal.AsMemory(data.Targets), data.Count, [data.ClassCount])
            : Tensor(Array.ConvertAll(data.Labels.ToArray(), label => (long)label).AsMemory(), data.Count);
        session.Bind(inputs.Samples, _samples);
        session.Bind(inputs.Labels, _labels);
    }

    public override int BatchesPerEpoch => 1;

    public override void Start(ulong seed)
    {
        // Rows stay in their own order.
    }

    public override void Next()
    {
        // The only batch is already bound.
    }

    public override void Dispose()
    {
        _samples.Dispose();
        _labels.Dispose();
    }
}
