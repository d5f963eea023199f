using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Training;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Frozen;

/// <summary>Computes the frozen first layers of a model once for each row, and keeps their output. Not thread-safe.</summary>
internal sealed class FrozenFront : IDisposable
{
    /// <summary>The most memory for the outputs of one dataset. That is 131 072 pictures for ResNet-18.</summary>
    public const long MaxBytes = 256 << 20;

    // Small rows are computed together, and a large picture alone.
    private const int BlockValues = 1 << 16;
    private const int BlockRows = 32;

    private readonly ConditionalWeakTable<Dataset, Dataset> _outputs = [];
    private readonly RunOptions _options = new();
    private readonly InferenceSession _session;
    private readonly IReadOnlyList<int> _sampleShape;
    private readonly int _width;
    private float[] _converted = [];

    private FrozenFront(InferenceSession session, IReadOnlyList<int> sampleShape, ClassifierModel head)
    {
        _session = session;
        _sampleShape = sampleShape;
        _width = (int)FrozenCut.WidthOf(head.SampleShape);
        Head = head;
    }

    /// <summary>The layers that read the kept outputs. They have all parameters of the model.</summary>
    public ClassifierModel Head { get; }

    /// <summary>Returns null if the model begins with no layers whose output depends on the row alone.</summary>
    public static FrozenFront? Of(ClassifierModel model, int threads)
    {
        if (FrozenCut.Of(model) is not var (layers, head))
        {
            return null;
        }

        var front = new FrozenFront(Sessions.OpenBuilt(layers, model.Graph.Name, threads), model.SampleShape, head);
        if (front.KeepsRowsApart())
        {
            return front;
        }

        front.Dispose();
        return null;
    }

    /// <summary>The rows as <see cref="Head"/> takes them. Null if they need too much memory, or are their own targets.</summary>
    public Dataset? OutputsOf(Dataset data) =>
        data.IsOwnTarget || (long)data.Count * _width * sizeof(float) > MaxBytes ? null : _outputs.GetValue(data, OnDemand);

    public void Dispose()
    {
        _outputs.Clear();
        _options.Dispose();
        _session.Dispose();
    }

    // A round of few steps reads few rows. The blocks are fixed, so that a row's bits do not depend on when it is first read.
    private Dataset OnDemand(Dataset data)
    {
        var size = Math.Clamp(BlockValues / data.FeatureCount, 1, BlockRows);
        var blocks = new float[]?[(data.Count + size - 1) / size];
        return new(data.Name, Head.SampleShape, data.ClassCount, Copy, data.Labels) { Measured = data.Measured };

        void Copy(int row, Span<float> output)
        {
            var (block, place) = Math.DivRem(row, size);
            var count = Math.Min(size, data.Count - (row - place));
            var values = blocks[block] ??= Run(data.RowsAt(row - place, count, ref _converted), count);
            values.AsSpan(place * _width, _width).CopyTo(output);
        }
    }

    // Some exporters write batch statistics as plain arithmetic. Rows of 0 and 1 also suit a model that takes codes.
    private bool KeepsRowsApart()
    {
        var length = (int)FrozenCut.WidthOf(_sampleShape);
        var random = new PortableRandom(0);
        float[] rows = [.. new float[length], .. Enumerable.Range(0, length).Select(_ => (float)random.Below(2))];
        try
        {
            var before = Run(rows, 2);
            rows.AsSpan(0, length).Fill(1);
            return before.Length == 2 * _width && before.AsSpan(_width).SequenceEqual(Run(rows, 2).AsSpan(_width));
        }
        catch (OnnxRuntimeException)
        {
            return false;
        }
    }

    private float[] Run(ReadOnlyMemory<float> rows, int count)
    {
        long[] shape = [count, .. _sampleShape.Select(static size => (long)size)];
        using var samples = OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, MemoryMarshal.AsMemory(rows), shape);
        using var outputs = _session.Run(_options, _session.InputNames, [samples], _session.OutputNames);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }
}
