using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Networks;

/// <summary>
/// A backbone that consists of an engine's model up to a tap point. The same parameters give the same content hash on every engine.
/// </summary>
/// <remarks>
/// Owns its trainer and never trains it. Open the trainer without frozen tensors, because they are outside the layout and the hash would
/// miss them.
/// </remarks>
public sealed class TrainerBackbone : IBackbone
{
    private readonly ITrainer _trainer;
    private readonly IGradientPass _pass;
    private readonly int _classCount;

    /// <summary>
    /// Creates a backbone from the model of <paramref name="trainer"/> up to <paramref name="tap"/>, with its current parameters.
    /// </summary>
    /// <exception cref="ArgumentException">The trainer has no such tap point.</exception>
    public TrainerBackbone(ITrainer trainer, string tap, int sampleSize, int classCount)
    {
        var point = (trainer as IGradientSource)?.TapPoints.FirstOrDefault(point => point.Name == tap)
            ?? throw new ArgumentException($"the model has no tap point '{tap}'", nameof(tap));
        _trainer = trainer;
        Tap = tap;
        _classCount = classCount;
        SampleSize = sampleSize;
        FeatureCount = point.Shape.Aggregate(1, (product, size) => product * size);
        _pass = ((IGradientSource)trainer).OpenPass([tap]);
        ContentHash = Hash(trainer, point);
    }

    /// <inheritdoc/>
    public ulong ContentHash { get; }

    /// <inheritdoc/>
    public int SampleSize { get; }

    /// <inheritdoc/>
    public int FeatureCount { get; }

    internal ITrainer Trainer => _trainer;

    internal string Tap { get; }

    /// <inheritdoc/>
    public ReadOnlyMemory<float> Apply(ReadOnlyMemory<float> samples)
    {
        if (samples.IsEmpty)
        {
            return samples;
        }

        _pass.Forward(samples, new float[samples.Length / SampleSize * _classCount]);
        return _pass.Activation(0).ToArray();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _pass.Dispose();
        _trainer.Dispose();
    }

    // Engines name their tap points differently, but kind and shape are the same.
    private static ulong Hash(ITrainer trainer, TapPoint point)
    {
        var parameters = new float[trainer.Layout.Length];
        trainer.Save(parameters);
        var hash = new XxHash3();
        hash.Append(MemoryMarshal.AsBytes<float>(parameters));
        hash.Append(
            System.Text.Encoding.UTF8.GetBytes(
                $"{trainer.Layout.Signature}|{point.Kind.ToUpperInvariant()}|{string.Join(',', point.Shape)}"
            )
        );
        return hash.GetCurrentHashAsUInt64();
    }
}
