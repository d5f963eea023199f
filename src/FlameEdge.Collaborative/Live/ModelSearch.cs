using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Decides when a live site asks for a model, and which neighbour it asks. Not thread-safe.</summary>
internal sealed class ModelSearch : IRemembered
{
    private const int Every = 50;
    private const int LongestPause = 1000;

    // Twice the distance that chance alone gives between two means of 250 rows.
    private const double Far = 0.016;
    private int _turn;
    private int _refusals;
    private long _pause = Every;
    private long _next;

    /// <summary>The neighbour to ask now; null for none.</summary>
    /// <param name="row">The number of the newest row.</param>
    /// <param name="distance">How far the closest model at hand is from the present conditions.</param>
    /// <param name="helpers">Neighbours that may be asked, the best first.</param>
    public string? Next(long row, double distance, IReadOnlyList<string> helpers)
    {
        if (row < _next)
        {
            return null;
        }

        _next = row + Every;
        return distance <= Far || helpers.Count == 0 ? null : helpers[_turn % helpers.Count];
    }

    /// <summary>Resets the pause after a model has arrived.</summary>
    public void Found()
    {
        _refusals = 0;
        _pause = Every;
    }

    /// <summary>Records that a neighbour has no model for similar conditions. Once all have refused, the pause doubles.</summary>
    public void Refused(long row, int helpers)
    {
        _turn++;
        if (++_refusals >= helpers)
        {
            _refusals = 0;
            _pause = Math.Min(LongestPause, _pause * 2);
            _next = row + _pause;
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Whole(_turn);
        writer.Whole(_refusals);
        writer.Long(_pause);
        writer.Long(_next);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) =>
        (_turn, _refusals, _pause, _next) = (reader.Whole(), reader.Whole(), reader.Long(), reader.Long());
}
