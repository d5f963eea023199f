using System.Text.Json.Serialization;

namespace FlameEdge.Live.Detecting;

/// <summary>What <see cref="UsualBehaviour"/> has learned, to be kept on disk.</summary>
internal sealed record UsualMemory
{
    /// <summary>The operating modes, the one seen last at the end.</summary>
    public ModeMemory[] Modes { get; init; } = [];

    /// <summary>Natural logarithms of the highest scores of the last days, the oldest first.</summary>
    public float[] Days { get; init; } = [];

    /// <summary>How long the device had been watched when the first day began, in seconds; later than 0 where a further value was to be judged from then on.</summary>
    public double Begun { get; init; }

    /// <summary>Values that are judged beside those of a window, the modes' last ones; null for none.</summary>
    public string[]? Differences { get; init; }

    /// <summary>The names of a window's values, the modes' first ones; null in the state of a released agent.</summary>
    public string[]? Values { get; init; }

    /// <summary>The number of the day that is not over.</summary>
    public long Day { get; init; }

    /// <summary>Its highest score so far; 0 for none.</summary>
    public double Highest { get; init; }

    /// <summary>Scores that have not lasted long enough yet to count; null for none.</summary>
    public HeldScore[]? Held { get; init; }

    /// <summary>True if <see cref="Days"/> come from ranges of the first hours, and the history has not confirmed them yet.</summary>
    public bool IsProvisional { get; init; }

    /// <summary>The same for windows with these values. If one is new, the limit is learned anew from this age on.</summary>
    public UsualMemory For(IReadOnlyList<string> values, TimeSpan age)
    {
        if (Values is not { } known || known.SequenceEqual(values))
        {
            return this;
        }

        var differences = Enumerable.Range(known.Length, Differences?.Length ?? 0);
        int[] places = [.. values.Select(name => Array.IndexOf(known, name)), .. differences];
        var limit = places.Contains(-1) ? new() { Begun = age.TotalSeconds, Differences = Differences } : this;
        return limit with { Modes = [.. Modes.Select(mode => mode with { Lows = Pick(mode.Lows), Highs = Pick(mode.Highs) })] };

        float[] Pick(float[] row) => Array.ConvertAll(places, place => place >= 0 && place < row.Length ? row[place] : float.NaN);
    }
}

/// <summary>Since which age of the device, in seconds, its score has been at least so high.</summary>
internal sealed record HeldScore(double Since, double Level);

/// <summary>An operating mode on disk. NaN stands for a value that was always missing.</summary>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record ModeMemory
{
    /// <summary>The lower end of the usual range of each value.</summary>
    public float[] Lows { get; init; } = [];

    /// <summary>The upper end.</summary>
    public float[] Highs { get; init; } = [];

    /// <summary>How many windows it was made from.</summary>
    public int Windows { get; init; }

    /// <summary>True where a person called it usual: it stays.</summary>
    public bool IsKept { get; init; }
}
