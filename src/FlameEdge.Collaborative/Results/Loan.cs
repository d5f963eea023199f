using FlameEdge.Collaborative.Boosting;
using static System.FormattableString;

namespace FlameEdge.Collaborative.Results;

/// <summary>Help that a site has accepted from one helper.</summary>
internal sealed record Loan
{
    /// <summary>The helper's worker.</summary>
    public required string From { get; init; }

    /// <summary>The classes, or the regions of a value.</summary>
    public required IReadOnlyList<string> Classes { get; init; }

    /// <summary>The classes whose specialists the site still uses. The others have retired, or were removed.</summary>
    public required IReadOnlyList<string> InUse { get; init; }

    /// <summary>True if the site has taken a whole model of the helper.</summary>
    public bool WholeModel { get; init; }

    /// <summary>The size of the accepted packets; 0 if an older version has accepted them.</summary>
    public long Bytes { get; init; }

    /// <summary>True if the classes were borrowed ahead, so the site has not tested them on rows of its own; else null.</summary>
    public bool? NotTested { get; init; }

    /// <summary>One loan for each helper of these specialists.</summary>
    public static IEnumerable<Loan> AheadOf(IEnumerable<AheadSpecialist> specialists, IReadOnlyList<string> classes) =>
        specialists
            .GroupBy(static one => one.Stage.Origin.Helper, static one => one.Stage, StringComparer.Ordinal)
            .Select(stages => new Loan
            {
                From = stages.Key,
                Classes = [.. stages.Select(stage => classes[stage.Label])],
                InUse = [.. stages.Select(stage => classes[stage.Label])],
                Bytes = stages.DistinctBy(static stage => stage.Origin.Content).Sum(static stage => stage.Packet.Length),
                NotTested = true,
            });

    /// <summary>The loan as a line for people.</summary>
    public string Line()
    {
        string[] parts = WholeModel ? [.. Classes, "a whole model"] : [.. Classes];
        string[] gone = [.. Classes.Except(InUse, StringComparer.Ordinal)];
        return $"has borrowed {string.Join(", ", parts)} from {From}"
            + (Bytes > 0 ? Invariant($" in {Bytes} bytes") : string.Empty)
            + (NotTested == true ? "; not tested at this site" : string.Empty)
            + (gone.Length > 0 ? $"; it no longer uses the help for {string.Join(", ", gone)}" : string.Empty);
    }
}
