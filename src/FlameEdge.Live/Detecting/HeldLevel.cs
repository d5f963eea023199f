using System.Runtime.InteropServices;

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

    private readonly TimeSpan _step = time / Steps;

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
        var levels = CollectionsMarshal.AsSpan(_levels);
        var held = levels.Length - 1;
        while (held >= 0 && now - levels[held].Since < time)
        {
            held--;
        }

        var level = held < 0 ? 0 : levels[held].Level;
        var first = Math.Max(held, 0);
        var end = levels.Length;
        var since = now;
        while (end > first && levels[end - 1].Level >= score)
        {
            since = levels[--end].Since;
        }

        var isStep = end == first || since - levels[end - 1].Since >= _step;
        for (var at = first; at < end && first > 0; at++)
        {
            levels[at - first] = levels[at];
        }

        CollectionsMarshal.SetCount(_levels, end - first);
        if (isStep)
        {
            _levels.Add((since, score));
        }

        return level;
    }
}
