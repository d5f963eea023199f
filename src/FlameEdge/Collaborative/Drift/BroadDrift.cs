using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>Tells whether the classes a site knows well have become harder: not a class is new, the world has moved (our design).</summary>
/// <remarks>Compares the last batches with an exponential mean over about 100 before them; the rise must also be three deviations, so that chance borrows no model. Beside a new class half the rise and one deviation are enough: that the world has changed is known then.</remarks>
public sealed class BroadDrift(double rise, int windowBatches = 4) : IRemembered
{
    private readonly Queue<(int Rows, int Errors)> _recent = new();
    private double _mean;
    private long _quiet;

    /// <summary>Takes the rows of known classes in a batch and how many were predicted wrongly; true where the rise stands.</summary>
    /// <param name="rows">Of known classes.</param>
    /// <param name="errors">Among them.</param>
    /// <param name="isBesideNew">True while a class is new.</param>
    public bool Add(int rows, int errors, bool isBesideNew = false)
    {
        var (least, deviations) = isBesideNew ? (rise / 2, 1) : (rise, 3);
        _recent.Enqueue((rows, errors));
        if (_recent.Count > windowBatches)
        {
            _recent.Dequeue();
        }

        var total = _recent.Sum(batch => batch.Rows);
        var error = total == 0 ? 0 : (double)_recent.Sum(batch => batch.Errors) / total;
        var reference = Math.Max(0.02, _mean);
        var deviation = Math.Sqrt(reference * (1 - reference) / Math.Max(1, total));
        var stands =
            _quiet >= 20
            && rise > 0
            && _recent.Count == windowBatches
            && error > _mean + least
            && error > reference + (deviations * deviation);
        if (!stands && rows > 0)
        {
            _quiet++;
            _mean += (((double)errors / rows) - _mean) / Math.Min(_quiet, 100);
        }

        return stands;
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Items(_recent, batch => writer.Wholes([batch.Rows, batch.Errors]));
        writer.Number(_mean);
        writer.Long(_quiet);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        _recent.Clear();
        foreach (var batch in reader.Items(reader.Wholes))
        {
            _recent.Enqueue((batch[0], batch[1]));
        }

        (_mean, _quiet) = (reader.Number(), reader.Long());
    }
}
