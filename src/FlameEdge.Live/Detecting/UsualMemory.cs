using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Detecting.Points;

namespace FlameEdge.Live.Detecting;

/// <summary>The stored state of <see cref="UsualBehaviour"/>.</summary>
internal sealed record UsualMemory
{
    /// <summary>The operating modes, the one seen last at the end.</summary>
    public OperatingMode[] Modes { get; init; } = [];

    /// <summary>What gross changes are measured from; null if an older agent stored the state.</summary>
    public HomeRanges? Homes { get; init; }

    /// <summary>The values that are gross; null for none.</summary>
    public HoldMemory? Hold { get; init; }

    /// <summary>The operating points; null if no fields set one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PointMemory? Points { get; init; }

    /// <summary>Natural logarithms of the highest scores of the last days, the oldest first.</summary>
    public float[] Days { get; init; } = [];

    /// <summary>The device's watched time at the start of the first day, in seconds. It is above 0 if a value was added then.</summary>
    public double Begun { get; init; }

    /// <summary>The names of extra values that are judged with a window. They are the last values of the modes; null for none.</summary>
    public string[]? Differences { get; init; }

    /// <summary>The names of a window's values, which are the first values of the modes; null if an older agent stored the state.</summary>
    public string[]? Values { get; init; }

    /// <summary>The names of the modes' first values, if they are only some of <see cref="Values"/>; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Judged { get; init; }

    /// <summary>The number of the current day.</summary>
    public long Day { get; init; }

    /// <summary>The current day's highest score so far; 0 for none.</summary>
    public double Highest { get; init; }

    /// <summary>Scores that have not lasted long enough yet to count; null for none.</summary>
    public HeldScore[]? Held { get; init; }

    /// <summary>True if <see cref="Days"/> come from ranges of the first hours, and the history has not confirmed them yet.</summary>
    public bool IsProvisional { get; init; }

    /// <summary>Adapts the state to windows with these values. If a value is new, the limit is learned again from this age on.</summary>
    public UsualMemory For(IReadOnlyList<string> values, TimeSpan age)
    {
        if ((Judged ?? Values) is not { } known || known.SequenceEqual(values))
        {
            return this;
        }

        var differences = Enumerable.Range(known.Length, Differences?.Length ?? 0);
        int[] places = [.. values.Select(name => Array.IndexOf(known, name)), .. differences];
        var limit = places.Contains(-1) ? new() { Begun = age.TotalSeconds, Differences = Differences } : this;
        return limit with
        {
            Modes = [.. Modes.Select(mode => mode with { Lows = Pick(mode.Lows), Highs = Pick(mode.Highs), Steps = null })],
            Homes = Homes?.Pick(places),
            Hold = Hold?.Pick(places),
        };

        float[] Pick(float[] row) => Array.ConvertAll(places, place => place >= 0 && place < row.Length ? row[place] : float.NaN);
    }
}

/// <summary>A level, and the device's age in seconds since which its score has been at least that high.</summary>
internal sealed record HeldScore(double Since, double Level);
