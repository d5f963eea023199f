using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using Google.Protobuf;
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

    private static readonly Lock s_checking = new();
    private static string? s_checked;

    private readonly ConditionalWeakTable<Dataset, Dataset> _outputs = [];
    private readonly FrozenLayers _layers;
    private readonly IReadOnlyList<int> _sampleShape;
    private readonly int _width;

    private FrozenFront(FrozenLayers layers, IReadOnlyList<int> sampleShape, ClassifierModel head)
    {
        _layers = layers;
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

        var front = new FrozenFront(new(layers, model.Graph.Name, model.SampleShape, threads), model.SampleShape, head);
        if (front.IsChecked(layers))
        {
            return front;
        }

        front.Dispose();
        return null;
    }

    /// <summary>The rows as <see cref="Head"/> takes them. Null if they need too much memory, or are their own targets.</summary>
    public Dataset? OutputsOf(Dataset data) =>
        data.IsOwnTarget || (long)data.Count * _width * sizeof(float) > MaxBytes ? null : _outputs.GetValue(data, OnDemand);

    /// <summary>The output of each row in turn. It is not kept, so the rows may be any number.</summary>
    public IEnumerable<float[]> Through(Dataset data, CancellationToken cancellationToken)
    {
        var size = BlockSizeOf(data);
        for (var first = 0; first < data.Count; first += size)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var output in _layers.Run(data, first, Math.Min(size, data.Count - first)).Chunk(_width))
            {
                yield return output;
            }
        }

        _layers.Rest();
    }

    public void Dispose()
    {
        _outputs.Clear();
        _layers.Dispose();
    }

    private static int BlockSizeOf(Dataset data) => Math.Clamp(BlockValues / data.FeatureCount, 1, BlockRows);

    // A round of few steps reads few rows. The blocks are fixed, so that a row's bits do not depend on when it is first read.
    private Dataset OnDemand(Dataset data)
    {
        var size = BlockSizeOf(data);
        var blocks = new float[]?[(data.Count + size - 1) / size];
        return new(data.Name, Head.SampleShape, data.ClassCount, Copy, data.Labels) { Measured = data.Measured };

        void Copy(int row, Span<float> output)
        {
            var (block, place) = Math.DivRem(row, size);
            var count = Math.Min(size, data.Count - (row - place));
            var values = blocks[block] ??= _layers.Run(data, row - place, count);
            values.AsSpan(place * _width, _width).CopyTo(output);
        }
    }

    // The workers of a process open the same layers at the same time. Only the first one runs them, which needs a session.
    private bool IsChecked(ModelProto layers)
    {
        using var hash = SHA256.Create();
        using (var bytes = new CryptoStream(Stream.Null, hash, CryptoStreamMode.Write))
        {
            layers.WriteTo(bytes);
        }

        var key = $"{Convert.ToHexString(hash.Hash ?? [])} {string.Join(' ', _sampleShape)} {_width}";
        lock (s_checking)
        {
            s_checked = key == s_checked || KeepsRowsApart() ? key : null;
            _layers.Rest();
            return s_checked is not null;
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
            var before = _layers.Run(rows, 2);
            rows.AsSpan(0, length).Fill(1);
            return before.Length == 2 * _width && before.AsSpan(_width).SequenceEqual(_layers.Run(rows, 2).AsSpan(_width));
        }
        catch (OnnxRuntimeException)
        {
            return false;
        }
    }
}
