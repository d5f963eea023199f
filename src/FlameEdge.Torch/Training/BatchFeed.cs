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

    /// <param name="network">Gives the shape of a batch.</param>
    /// <param name="data">The rows.</param>
    /// <param name="batchSize">Rows of a batch; null for all.</param>
    /// <param name="needsTwoRows">True to fill up a last batch of one row with rows of the batch before it.</param>
    public BatchFeed(Network network, Dataset data, int? batchSize, bool needsTwoRows)
    {
        Data = data;
        _order = new BatchOrder(data.Count, batchSize);
        _full = (
            zeros(network.BatchShape(_order.Size)),
            data.HasNumbers ? zeros([_order.Size, data.ClassCount]) : zeros([_order.Size], ScalarType.Int64)
        );
        var hasRest = _order.Rest > (needsTwoRows ? 1 : 0);
        _rest = hasRest ? (_full.Samples.narrow(0, 0, _order.Rest), _full.Labels.narrow(0, 0, _order.Rest)) : null;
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

        // A shorter batch is the last one. Behind its rows, the buffers still hold those of the batch before it.
        return rows.Length == _order.Size ? _full : _rest ?? _full;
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
