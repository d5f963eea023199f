namespace FlameEdge.Live.Detecting;

/// <summary>The level that a score has kept for long enough: its lowest value over that time. A score above a limit for that long and a held level above it are the same.</summary>
/// <param name="time">How long a level must last.</param>
/// <param name="memory">What an earlier run followed; null for nothing.</param>
internal sealed class HeldLevel(TimeSpan time, HeldScore[]? memory = null)
{
    // Steps of time that a rising score is followed in; a finer one would only cost memory.
    private const int Steps = 32;

    // Since when the score has been at least so high; both rise.
    private readonly List<(TimeSpan Since, double Level)> _levels =
    [
        .. (memory ?? []).Select(static held => (TimeSpan.FromSeconds(held.Since), held.Level)),
    ];

    /// <summary>Levels that it follows.</summary>
    public int Count => _levels.Count;

    /// <summary>What must be known after a restart.</summary>
    public HeldScore[] Save() => [.. _levels.Select(static entry => new HeldScore(entry.Since.TotalSeconds, entry.Level))];

    /// <summary>Takes the score from now on and returns the level held until now; 0 where none has lasted long enough.</summary>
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
