using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>Copies the rows of a dataset into tensors, batch by batch. Reuses its buffers in every round.</summary>
internal sealed class BatchFeed : IDisposable
{
    private readonly BatchOrder _order;
    private readonly (Tensor Samples, Tensor Labels) _full;
    private readonly (Tensor Samples, Tensor Labels)? _rest;

    public BatchFeed(Network network, Dataset data, int? batchSize)
    {
        Data = data;
        _order = new BatchOrder(data.Count, batchSize);
        _full = (
            zeros(network.BatchShape(_order.Size)),
            data.HasNumbers ? zeros([_order.Size, data.ClassCount]) : zeros([_order.Size], ScalarType.Int64)
        );
        _rest = _order.Rest > 0 ? (_full.Samples.narrow(0, 0, _order.Rest), _full.Labels.narrow(0, 0, _order.Rest)) : null;
        if (_order.IsWhole)
        {
            Gather(_order.Next());
        }
    }

    public Dataset Data { get; }

    public int BatchesPerEpoch => _order.BatchesPerEpoch;

    /// <summary>Restarts the feed. The order of rows depends only on <paramref name="seed"/>.</summary>
    public void Start(ulong seed) => _order.Start(seed);

    /// <summary>
    /// Returns the next batch, which is valid until the next call. Samples are [rows, …sample shape]. Labels are [rows] for classes, or
    /// [rows, labels] for measured values.
    /// </summary>
    public (Tensor Samples, Tensor Labels) Next()
    {
        if (_order.IsWhole)
        {
            return _full;
        }

        var rows = _order.Next();
        Gather(rows);
        return rows.Length == _order.Size ? _full : _rest!.Value; // A shorter batch is the last one, and _rest holds its tensors.
    }

    public void Dispose()
    {
        _rest?.Samples.Dispose();
        _rest?.Labels.Dispose();
        _full.Samples.Dispose();
        _full.Labels.Dispose();
    }

    private void Gather(ReadOnlySpan<int> rows)
    {
        var width = Data.FeatureCount;
        var labels = Data.Labels.Span;
        var samples = MemoryMarshal.Cast<byte, float>(_full.Samples.bytes);
        var classes = Data.HasNumbers ? default : MemoryMarshal.Cast<byte, long>(_full.Labels.bytes);
        var targets = Data.HasNumbers ? MemoryMarshal.Cast<byte, float>(_full.Labels.bytes) : default;
        for (var i = 0; i < rows.Length; i++)
        {
            Data.CopyRow(rows[i], samples[(i * width)..]);
            if (targets.IsEmpty)
            {
                classes[i] = labels[rows[i]];
            }
            else
            {
                Data.CopyTargets(rows[i], targets[(i * Data.ClassCount)..]);
            }
        }
    }
}
