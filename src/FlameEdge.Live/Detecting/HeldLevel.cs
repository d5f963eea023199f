namespace FlameEdge.Live.Detecting;

/// <summary>
/// Tracks the lowest value of a score over a given time. This level exceeds a limit exactly if the score has exceeded it for that whole
/// time.
/// </summary>
/// <param name="time">How long a level must last.</param>
/// <param name="memory">The levels that an earlier run stored; null for none.</param>
internal sealed class HeldLevel(TimeSpan time, HeldScore[]? memory = null)
{
    // A rising score is tracked in this many steps of time. Finer steps would only cost memory.
    private const int Steps = 32;

    // Each level with the time since which the score has been at least that high. Both are ascending.
    private readonly List<(TimeSpan Since, double Level)> _levels =
    [
        .. (memory ?? []).Select(static held => (TimeSpan.FromSeconds(held.Since), held.Level)),
    ];

    /// <summary>The number of tracked levels.</summary>
    public int Count => _levels.Count;

    /// <summary>The state to store for a restart.</summary>
    public HeldScore[] Save() => [.. _levels.Select(static entry => new HeldScore(entry.Since.TotalSeconds, entry.Level))];

    /// <summary>Records the current score, and returns the level held until now; 0 if none has lasted long enough.</summary>
    public double Update(double score, TimeSpan now)
    {
        var held = _levels.Count - 1;
        while (held >= 0 && now - _levels[held].Since < time)
        {
            held--;
        }

        var level = held < 0 ? 0 : _levels[held].Level;
        if (held > 0)
        {
            _levels.RemoveRange(0, held);
        }

        var since = now;
        while (_levels.Count > 0 && _levels[^1].Level >= score)
        {
            since = _levels[^1].Since;
            _levels.RemoveAt(_levels.Count - 1);
        }

        if (_levels.Count == 0 || since - _levels[^1].Since >= time / Steps)
        {
            _levels.Add((since, score));
        }

        return level;
    }
}
