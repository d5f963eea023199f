using System.Buffers;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation.Robust;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Reads the stored updates of a round, for rules that need each update and not only the sum.</summary>
/// <param name="owner">The aggregator.</param>
internal sealed class UpdateRows(IStateStore state, WorkerId owner, UpdateCodec codec)
{
    /// <summary>Writes the rule's mean of the counted updates. They are sorted by worker, so the order of arrival changes no bit.</summary>
    /// <exception cref="StateException">A stored update is gone.</exception>
    public async Task AggregateAsync(
        IRobustRule rule,
        CollectedRound collected,
        ParameterLayout layout,
        float[] mean,
        CancellationToken cancellationToken
    )
    {
        var opened = await OpenAsync(collected, cancellationToken);

        // A user's rule may never end. The worker still stops, and the files stay open until the rule returns.
        await Task.Run(Aggregate, CancellationToken.None).WaitAsync(cancellationToken);

        void Aggregate()
        {
            try
            {
                rule.Aggregate(codec.IsPlain ? new PlainRows(opened, layout.Length) : new MemoryRows([.. opened.Select(Decoded)]), mean);
            }
            finally
            {
                opened.ForEach(blob => blob.Dispose());
            }
        }

        ReadOnlyMemory<float> Decoded(BlobContent blob)
        {
            // A compressed update is decoded as a whole, because top-k cannot be read in tiles.
            var values = new float[layout.Length];
            codec.Decode(blob.Bytes, layout, values);
            return values;
        }
    }

    private async Task<List<BlobContent>> OpenAsync(CollectedRound collected, CancellationToken cancellationToken)
    {
        var store = new UpdateStore(state, owner);
        var opened = new List<BlobContent>();
        try
        {
            foreach (var update in collected.Counted.OrderBy(update => update.Member, StringComparer.Ordinal))
            {
                opened.Add(
                    await store.OpenAsync(update, cancellationToken)
                        ?? throw new StateException(
                            $"the update of {update.Member} in round {update.Round} is gone from the state folder; "
                                + "go on with --resume, and it is asked for again"
                        )
                );
            }

            return opened;
        }
        catch
        {
            opened.ForEach(blob => blob.Dispose());
            throw;
        }
    }

    /// <summary>Reads uncompressed updates from their files, one tile at a time.</summary>
    private sealed class PlainRows(List<BlobContent> blobs, int length) : IUpdateRows
    {
        public int Count => blobs.Count;

        public int Length => length;

        public void Read(int row, int offset, Span<float> values) =>
            blobs[row]
                .Bytes.Slice(PayloadHeader.Bytes + ((long)offset * sizeof(float)), (long)values.Length * sizeof(float))
                .CopyTo(MemoryMarshal.AsBytes(values));
    }
}
