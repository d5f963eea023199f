using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Drift;

/// <summary>Detects a rise of the error on the classes that a site knows well, as opposed to a new class (our design).</summary>
/// <remarks>
/// Compares the last batches with an exponential mean over about 100 earlier ones. The rise must also exceed three deviations, so that
/// chance does not cause a model to be borrowed. While a class is new, a change is already known, so half the rise and one deviation are
/// enough.
/// </remarks>
internal sealed class BroadDrift(double rise, int windowBatches = 4) : IRemembered
{
    private readonly Queue<(int Rows, int Errors)> _recent = new();
    private double _mean;
    private long _quiet;

    /// <summary>Adds the counts of one batch. Returns true while the error is raised.</summary>
    /// <param name="rows">The number of rows of known classes.</param>
    /// <param name="errors">How many of these were predicted wrongly.</param>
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
        var isRaised =
            _quiet >= 20
            && rise > 0
            && _recent.Count == windowBatches
            && error > _mean + least
            && error > reference + (deviations * deviation);
        if (!isRaised && rows > 0)
        {
            _quiet++;
            _mean += (((double)errors / rows) - _mean) / Math.Min(_quiet, 100);
        }

        return isRaised;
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
