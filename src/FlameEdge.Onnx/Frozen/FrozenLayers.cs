using System.Runtime.InteropServices;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Training;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Frozen;

/// <summary>Runs layers that never learn, from samples to their one output. Not thread-safe.</summary>
/// <remarks>The session opens with the first rows, because an aggregator may never have any.</remarks>
internal sealed class FrozenLayers(ModelProto layers, string name, IReadOnlyList<int> sampleShape, int threads) : IDisposable
{
    private readonly RunOptions _options = new();
    private InferenceSession? _session;
    private float[] _converted = [];

    /// <summary>The outputs of consecutive rows of a dataset.</summary>
    public float[] Run(Dataset data, int first, int count) => Run(data.RowsAt(first, count, ref _converted), count);

    /// <summary>The outputs of rows.</summary>
    public float[] Run(ReadOnlyMemory<float> rows, int count)
    {
        _session ??= Open();
        long[] shape = [count, .. sampleShape.Select(static size => (long)size)];
        using var samples = OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, MemoryMarshal.AsMemory(rows), shape);
        using var outputs = _session.Run(_options, _session.InputNames, [samples], _session.OutputNames);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }

    /// <summary>Frees the session, which holds the weights once more. The next rows open it again.</summary>
    public void Rest()
    {
        _session?.Dispose();
        _session = null;
        _converted = [];
    }

    public void Dispose()
    {
        _options.Dispose();
        _session?.Dispose();
    }

    private InferenceSession Open()
    {
        var session = Sessions.OpenBuilt(layers, name, threads, takesPixels: sampleShape.Count == 3);
        if (layers.CalculateSize() > SharedWeights.LargeBytes)
        {
            HeapRoom.GiveBack(); // The session was opened from a copy of the weights.
        }

        return session;
    }
}
