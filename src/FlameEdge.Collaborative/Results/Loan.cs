using static System.FormattableString;

namespace FlameEdge.Collaborative.Results;

/// <summary>All help that a site has accepted from one helper.</summary>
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

    /// <summary>The loan as a line for people.</summary>
    public string Line()
    {
        string[] parts = WholeModel ? [.. Classes, "a whole model"] : [.. Classes];
        string[] gone = [.. Classes.Except(InUse, StringComparer.Ordinal)];
        return $"has borrowed {string.Join(", ", parts)} from {From}"
            + (Bytes > 0 ? Invariant($" in {Bytes} bytes") : string.Empty)
            + (gone.Length > 0 ? $"; it no longer uses the help for {string.Join(", ", gone)}" : string.Empty);
    }
}
