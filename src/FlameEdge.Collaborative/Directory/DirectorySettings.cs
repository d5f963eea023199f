namespace FlameEdge.Collaborative.Directory;

/// <summary>The rules by which a directory chooses helpers.</summary>
public sealed record DirectorySettings
{
    /// <summary>Fewest labelled rows of a class that a helper must have.</summary>
    public double LeastCount { get; init; } = 40;

    /// <summary>
    /// The minimum recall of a class that a helper must have, in [0, 1]. The default means more often right than wrong. A helper that
    /// confuses many classes may still separate one from the rest; the target's gate decides.
    /// </summary>
    public double LeastRecall { get; init; } = 0.5;

    /// <summary>The maximum age of a record. Older records are ignored.</summary>
    public TimeSpan OldestRecord { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Sites that are never chosen as helpers.</summary>
    public IReadOnlyList<string> Denied { get; init; } = [];

    /// <summary>True if a site knows a class well enough to help. A record's count is right to within 5 %.</summary>
    internal bool IsEnough(ClassRecord known) => known.Count >= LeastCount * 0.95 && known.Recall >= LeastRecall;
}
