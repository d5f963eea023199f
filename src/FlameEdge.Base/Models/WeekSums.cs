using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>The exact sums of three errors, on the rows that have a value from a week before their forecast.</summary>
/// <param name="Errors">The sums of |predicted − measured|.</param>
/// <param name="FromLast">The sums of |measured − present value|.</param>
/// <param name="FromWeek">The sums of |measured − last week's value|.</param>
internal sealed record WeekSums(ExactMoments Errors, ExactMoments FromLast, ExactMoments FromWeek)
{
    /// <summary>Adds the sums of two sets of rows. Either may have no such rows.</summary>
    public static WeekSums? Plus(WeekSums? one, WeekSums? other) =>
        one is null || other is null
            ? one ?? other
            : new(one.Errors.Plus(other.Errors), one.FromLast.Plus(other.FromLast), one.FromWeek.Plus(other.FromWeek));

    /// <summary>True if all sums cover the same rows, and at most the given number.</summary>
    public bool AreWithin(long rows) =>
        Errors is { Count: > 0 and var count } && count <= rows && FromLast?.Count == count && FromWeek?.Count == count;

    /// <summary>Computes the mean errors.</summary>
    public WeekScore ToScore() => new(Errors.Count, FromWeek.Mean, Errors.Mean, FromLast.Mean);
}
