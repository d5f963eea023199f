using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Since when a live site remembers how its neighbours did. After 30 days each begins anew: it has learned meanwhile, or its name belongs to another device. Not thread-safe.</summary>
internal sealed class TriedHelpers : IRemembered
{
    private const int Days = 30;
    private readonly Dictionary<string, int> _since = new(StringComparer.Ordinal);

    /// <summary>Helpers that are to be forgotten today.</summary>
    /// <param name="tried">All of whom the site remembers something.</param>
    /// <param name="today">The day's number.</param>
    public string[] Due(IEnumerable<string> tried, int today)
    {
        foreach (var helper in tried)
        {
            _since.TryAdd(helper, today);
        }

        // The difference either way: a clock that was wrong for a while must not keep a helper for years.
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
