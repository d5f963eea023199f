using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Expires a live site's ratings of its neighbours after 30 days. By then a neighbour has learned more, or its name belongs to another
/// agent. Not thread-safe.
/// </summary>
internal sealed class TriedHelpers : IRemembered
{
    private const int Days = 30;
    private readonly Dictionary<string, int> _since = new(StringComparer.Ordinal);

    /// <summary>Returns the helpers whose rating expires today, and stops tracking them.</summary>
    /// <param name="tried">All helpers that the site has rated.</param>
    /// <param name="today">The day's number.</param>
    public string[] Due(IEnumerable<string> tried, int today)
    {
        foreach (var helper in tried)
        {
            _since.TryAdd(helper, today);
        }

        // Use the absolute difference, so that a clock that was wrong for a while does not keep a rating for years.
        string[] due = [.. _since.Where(pair => Math.Abs((long)today - pair.Value) >= Days).Select(static pair => pair.Key)];
        foreach (var helper in due)
        {
            _since.Remove(helper);
        }

        return due;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Items(_since, pair =>
        {
            writer.Text(pair.Key);
            writer.Whole(pair.Value);
        });

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        _since.Clear();
        foreach (var helper in reader.Items(reader.Text))
        {
            _since[helper] = reader.Whole();
        }
    }
}
