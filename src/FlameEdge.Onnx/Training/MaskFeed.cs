using FlameEdge.Models;
using FlameEdge.Onnx.Graphs;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Draws new masks for a model's Dropout nodes in every step. Reuses its buffers in every round.</summary>
internal sealed class MaskFeed(StepSession session, IReadOnlyList<DropoutMask> masks) : IDisposable
{
    // Keyed by batch size, because the last batch of an epoch may be shorter.
    private readonly Dictionary<int, (float[] Values, OrtValue Tensor)[]> _byRows = [];
    private PortableRandom _generator = new(0);
    private int _bound;

    /// <summary>Restarts the feed. The masks depend only on <paramref name="seed"/>, not on the order of rows.</summary>
    public void Start(ulong seed) => _generator = new PortableRandom(seed, 1);

    /// <summary>Draws and binds masks for a batch of <paramref name="rows"/>.</summary>
    public void Next(int rows)
    {
        if (!_byRows.TryGetValue(rows, out var buffers))
        {
            _byRows.Add(rows, buffers = Allocate(rows));
        }

        for (var index = 0; index < buffers.Length; index++)
        {
            Draw(buffers[index].Values, masks[index].Ratio);
            if (rows != _bound)
            {
                session.Bind(masks[index].Input, buffers[index].Tensor);
            }
        }

        _bound = rows;
    }

    public void Dispose()
    {
        foreach (var (_, tensor) in _byRows.Values.SelectMany(buffers => buffers))
        {
            tensor.Dispose();
        }
    }

    // A separate method, so that Next does not allocate a closure in every step.
    private (float[] Values, OrtValue Tensor)[] Allocate(int rows) => [.. masks.Select(mask => Allocate(mask, rows))];

    private static (float[] Values, OrtValue Tensor) Allocate(DropoutMask mask, int rows)
    {
        var values = GC.AllocateArray<float>(mask.SampleShape.Aggregate(rows, (product, size) => checked(product * size)), pinned: true);
        long[] shape = [rows, .. mask.SampleShape.Select(size => (long)size)];
        return (values, OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, values.AsMemory(), shape));
    }

    private void Draw(float[] values, float ratio)
    {
        var kept = 1 / (1 - ratio);
        foreach (ref var value in values.AsSpan())
        {
            value = _generator.NextDouble() < ratio ? 0 : kept;
        }
    }
}
