using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices.FalseAlarms;

/// <summary>How far one value has gone from what was expected, to one side.</summary>
/// <param name="Value">The value's name.</param>
/// <param name="Side">1 for too high, -1 for too low, and 0 for a value that is stuck.</param>
/// <param name="Size">The distance, in the value's own unit.</param>
/// <param name="Is">The value itself.</param>
/// <param name="Time">The time of its window.</param>
internal sealed record Excursion(string Value, int Side, float Size, float Is, DateTimeOffset Time)
{
    // An answer covers excursions up to this many times its own.
    private const double Margin = 1.25;

    /// <summary>The excursion that a check has found.</summary>
    public static Excursion Of(Finding finding, DateTimeOffset time)
    {
        var distance = finding.Is - (finding.Expected ?? (finding.Low + finding.High) / 2);
        return finding.Check == Check.Stuck
            ? new(finding.Value, 0, 0, 0, time)
            : new(finding.Value, distance > 0 ? 1 : -1, (float)Math.Min(Math.Abs(distance), float.MaxValue), (float)finding.Is, time);
    }

    /// <summary>True for the same value and side.</summary>
    public bool IsLike(Excursion other) => Value == other.Value && Side == other.Side;

    /// <summary>True if the other one is like this one, and not much larger.</summary>
    public bool Covers(Excursion other) => IsLike(other) && other.Size <= Margin * Size;

    /// <summary>True if the other one's value is not much beyond this one's.</summary>
    public bool Reaches(Excursion other) => Side * ((double)other.Is - Is) <= (Margin - 1) * Math.Min(Size, other.Size);

    /// <summary>What it covers, such as <c>oil mean up to 12 too high</c>.</summary>
    public string WordsOf(MonitorRules terms) =>
        Side == 0
            ? $"{terms.ShownName(Value)} stuck"
            : $"{terms.ShownName(Value)} up to {terms.Captions.WithUnit(NumberWords.Of(Margin * Size, 2), Value)} "
                + $"too {(Side > 0 ? "high" : "low")}";
}
