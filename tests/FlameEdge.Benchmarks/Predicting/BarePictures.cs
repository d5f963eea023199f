using System.Numerics.Tensors;
using FlameEdge.Data.Samples;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Benchmarks.Predicting;

/// <summary>Decodes pictures, and gives them to a bare session of ONNX Runtime with one thread.</summary>
internal sealed class BarePictures : IDisposable
{
    private const int PicturesInTurn = 10;

    // The .NET runtime compiles the decoder again after it has run for a while.
    private const int WarmingTurns = 10;
    private static readonly PictureForm s_form = new([3, 224, 224]);

    private readonly float[] _pixels = new float[s_form.Bytes];
    private readonly RunOptions _run = new();
    private readonly InferenceSession _session;
    private readonly string[] _files;
    private int _done;

    public BarePictures(string network, string[] files)
    {
        using var options = new SessionOptions();
        options.IntraOpNumThreads = 1;
        _session = new(network, options);
        _files = files;
        for (var turn = 0; turn < WarmingTurns; turn++)
        {
            SecondsOfPicture();
        }
    }

    /// <summary>The mean processor time of a few pictures. Nothing else may run in this process.</summary>
    public double SecondsOfPicture()
    {
        using var input = OrtValue.CreateTensorValueFromMemory(_pixels, [1, .. s_form.Shape.Select(static size => (long)size)]);
        var before = Environment.CpuUsage.TotalTime;
        for (var at = 0; at < PicturesInTurn; at++)
        {
            var content = File.ReadAllBytes(_files[_done++ % _files.Length]);
            TensorPrimitives.ConvertChecked<byte, float>(PictureFile.Read(content, s_form), _pixels);
            TensorPrimitives.Divide(_pixels, byte.MaxValue, _pixels);
            _session.Run(_run, _session.InputNames, [input], _session.OutputNames).Dispose();
        }

        return (Environment.CpuUsage.TotalTime - before).TotalSeconds / PicturesInTurn;
    }

    public void Dispose()
    {
        _run.Dispose();
        _session.Dispose();
    }
}
