using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Networks;

/// <summary>Runs a network up to its last chain of dense layers, with a change of its first parameters. Not thread-safe.</summary>
/// <remarks>Its trainer never learns. All patches of a site share it.</remarks>
internal sealed class NetworkFront(ITrainer trainer, TapPoint end, float[] start, int featureCount, int classCount) : IDisposable
{
    /// <summary>The most rows in one pass. The values inside a network need far more memory than its samples.</summary>
    public const int RowsAtOnce = 64;

    private readonly IGradientPass _pass = ((IGradientSource)trainer).OpenPass([end.Name]);
    private IFrontChange? _loaded;
    private float[] _samples = [];
    private float[] _outputs = [];

    /// <summary>The number of outputs for one sample.</summary>
    public int Width { get; } = end.Shape.Aggregate(1, static (product, size) => product * size);

    /// <summary>The tensors of the whole network.</summary>
    public ParameterLayout Layout => trainer.Layout;

    /// <summary>The parameters that all sites began with.</summary>
    public ReadOnlySpan<float> Start => start;

    /// <summary>The outputs [rows, width] for samples. The specialists of one packet ask for the same, so the last ones are kept.</summary>
    public ReadOnlySpan<float> Apply(IFrontChange change, ReadOnlyMemory<float> samples)
    {
        if (change.Equals(_loaded) && samples.Span.SequenceEqual(_samples))
        {
            return _outputs;
        }

        if (!change.Equals(_loaded))
        {
            float[] parameters = [.. start];
            change.ApplyTo(Layout, parameters);
            trainer.Load(parameters);
            _loaded = change;
        }

        _samples = samples.ToArray();
        return _outputs = Run(samples);
    }

    /// <summary>True for each tensor that the outputs for these samples depend on. Engines do not say which layer has a tensor.</summary>
    public bool[] FindTensors(ReadOnlyMemory<float> samples)
    {
        _loaded = null;
        trainer.Load(start);
        var usual = Run(samples);
        return [.. Layout.Entries.Select(Matters)];

        bool Matters(ParameterEntry tensor)
        {
            float[] parameters = [.. start];
            parameters.AsSpan(tensor.Offset, tensor.Length).Fill(float.NaN);
            trainer.Load(parameters);
            return !Run(samples).SequenceEqual(usual);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _pass.Dispose();
        trainer.Dispose();
    }

    private float[] Run(ReadOnlyMemory<float> samples)
    {
        var rows = samples.Length / featureCount;
        var outputs = new float[rows * Width];
        for (var first = 0; first < rows; first += RowsAtOnce)
        {
            var count = Math.Min(RowsAtOnce, rows - first);
            _pass.Forward(samples.Slice(first * featureCount, count * featureCount), new float[count * classCount]);
            _pass.Activation(0).CopyTo(outputs.AsSpan(first * Width));
        }

        return outputs;
    }
}

/// <summary>A change of a network's first parameters.</summary>
internal interface IFrontChange
{
    /// <summary>Changes the parameters in place.</summary>
    void ApplyTo(ParameterLayout layout, Span<float> parameters);
}
