using FlameEdge.Models;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>Shuffles the rows for every epoch and copies each batch into one buffer.</summary>
internal sealed class ShuffledFeed : BatchFeed
{
    private readonly StepSession _session;
    private readonly (string Samples, string Labels) _inputs;
    private readonly BatchOrder _order;
    private readonly float[] _features;
    private readonly long[] _classes;
    private readonly float[] _targets;
    private readonly (OrtValue Samples, OrtValue Labels) _full;
    private readonly (OrtValue Samples, OrtValue Labels)? _rest;
    private int _bound;

    public ShuffledFeed(StepSession session, (string Samples, string Labels) inputs, IReadOnlyList<int> sampleShape, Dataset data, int size)
        : base(data)
    {
        _session = session;
        _inputs = inputs;
        _order = new BatchOrder(data.Count, size);
        _features = new float[size * data.FeatureCount];
        _classes = new long[data.HasNumbers ? 0 : size];
        _targets = new float[data.HasNumbers ? size * data.ClassCount : 0];
        _full = Tensors(size, sampleShape);
        _rest = _order.Rest is > 0 and var rest ? Tensors(rest, sampleShape) : null;
    }

    public override int BatchesPerEpoch => _order.BatchesPerEpoch;

    public override void Start(ulong seed) => _order.Start(seed);

    public override void Next()
    {
        var rows = _order.Next();
        Gather(rows);
        Bind(rows.Length);
    }

    public override void Dispose()
    {
        _full.Samples.Dispose();
        _full.Labels.Dispose();
        _rest?.Samples.Dispose();
        _rest?.Labels.Dispose();
    }

    private void Gather(ReadOnlySpan<int> rows)
    {
        var width = Data.FeatureCount;
        var labels = Data.Labels.Span;
        for (var i = 0; i < rows.Length; i++)
        {
            Data.CopyRow(rows[i], _features.AsSpan(i * width));
            if (_targets.Length == 0)
            {
                _classes[i] = labels[rows[i]];
            }
            else
            {
                Data.CopyTargets(rows[i], _targets.AsSpan(i * Data.ClassCount));
            }
        }
    }

    // The buffer stays the same, so it is bound again only when the number of rows changes.
    private void Bind(int rows)
    {
        if (rows == _bound)
        {
            return;
        }

        var (samples, labels) = rows == _order.Size ? _full : _rest!.Value; // A shorter batch is the last one, and _rest holds its tensors.
        _session.Bind(_inputs.Samples, samples);
        _session.Bind(_inputs.Labels, labels);
        _bound = rows;
    }

    private (OrtValue Samples, OrtValue Labels) Tensors(int rows, IReadOnlyList<int> sampleShape) =>
        (
            Tensor(_features.AsMemory(0, rows * Data.FeatureCount), rows, sampleShape),
            _targets.Length == 0
                ? Tensor(_classes.AsMemory(0, rows), rows)
                : Tensor(_targets.AsMemory(0, rows * Data.ClassCount), rows, [Data.ClassCount])
        );
}
