using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>When a live site asks a neighbour for a model, and whom. Not thread-safe.</summary>
internal sealed class ModelSearch : IRemembered
{
    private const int Every = 50;
    private const int LongestPause = 1000;

    // Twice what two means of 250 rows differ by chance.
    private const double Far = 0.016;
    private int turn;
    private int refusals;
    private long pause = Every;
    private long next;

    /// <summary>The neighbour to ask now; null for none.</summary>
    /// <param name="row">The number of the newest row.</param>
    /// <param name="distance">How far the closest model at hand is from the present conditions.</param>
    /// <param name="helpers">Neighbours that may be asked, the best first.</param>
    public string? Next(long row, double distance, IReadOnlyList<string> helpers)
    {
        if (row < next)
        {
            return null;
        }

        next = row + Every;
        return distance <= Far || helpers.Count == 0 ? null : helpers[turn % helpers.Count];
    }

    /// <summary>A model has come.</summary>
    public void Found() {
refusals = 0;
pause = Every;
}

    /// <summary>A neighbour has none from like conditions. After all of them the site waits longer each time.</summary>
    public void Refused(long row, int helpers)
    {
        turn++;
        if (++refusals >= helpers)
        {
            refusals = 0;
            pause = Math.Min(LongestPause, pause * 2);
            next = row + pause;
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Whole(turn);
        writer.Whole(refusals);
        writer.Long(pause);
        writer.Long(next);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) => (turn, refusals, pause, next) = (reader.Whole(), reader.Whole(), reader.Long(), reader.Long());
}
