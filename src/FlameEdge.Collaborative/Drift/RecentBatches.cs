using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>The last few batches of a site, with their counts of correct predictions.</summary>
internal sealed class RecentBatches(int classCount, int capacity = 6) : IRemembered
{
    private readonly Queue<Batch> _batches = new();

    /// <summary>Takes the next batch: features [rows, …], labels and predicted classes [rows].</summary>
    public void Add(ReadOnlyMemory<float> samples, ReadOnlySpan<int> labels, ReadOnlySpan<int> predicted)
    {
        var seen = new int[classCount];
        var right = new int[classCount];
        for (var row = 0; row < labels.Length; row++)
        {
            seen[labels[row]]++;
            right[labels[row]] += predicted[row] == labels[row] ? 1 : 0;
        }

        _batches.Enqueue(new Batch(samples, labels.ToArray(), seen, right));
        if (_batches.Count > capacity)
        {
            _batches.Dequeue();
        }
    }

    /// <summary>Rows of a class in the batches held.</summary>
    public int Seen(int label) => _batches.Sum(batch => batch.Seen[label]);

    /// <summary>The share of a class's rows that were predicted correctly; 1 if there are no such rows.</summary>
    public double Recall(int label) => Seen(label) is var seen and > 0 ? (double)_batches.Sum(batch => batch.Right[label]) / seen : 1;

    /// <summary>Rows of all batches held: features [rows, …] and labels.</summary>
    public (float[] Samples, int[] Labels) Rows() =>
        ([.. _batches.SelectMany(batch => batch.Samples.ToArray())], [.. _batches.SelectMany(batch => batch.Labels)]);

    void IRemembered.Write(SnapshotWriter writer) => writer.Items(_batches, batch =>
        {
            writer.Floats(batch.Samples.Span);
            writer.Wholes(batch.Labels);
            writer.Wholes(batch.Seen);
            writer.Wholes(batch.Right);
        });

    void IRemembered.Read(SnapshotReader reader)
    {
        _batches.Clear();
        foreach (var batch in reader.Items(() => new Batch(reader.Floats(), reader.Wholes(), reader.Wholes(), reader.Wholes())))
        {
            _batches.Enqueue(batch);
        }
    }

    private sealed record Batch(ReadOnlyMemory<float> Samples, int[] Labels, int[] Seen, int[] Right);
}
