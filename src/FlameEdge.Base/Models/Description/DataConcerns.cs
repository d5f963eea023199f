namespace FlameEdge.Models.Description;

/// <summary>What a dataset's files show about the worth of a score. The top aggregator makes doubts of it.</summary>
internal sealed record DataConcerns
{
    /// <summary>The scored rows; null if there are none, or if they are rows of a table.</summary>
    public ScoredRows? Scored { get; init; }

    /// <summary>The class folders of which no file could be read; null for none.</summary>
    public IReadOnlyList<string>? LostClasses { get; init; }

    /// <summary>The number of files of each of <see cref="LostClasses"/>. It is not sent.</summary>
    internal IReadOnlyList<int> LostFiles { get; init; } = [];

    /// <summary>True if all class folders have the same subfolders, which may be the real classes.</summary>
    public bool RepeatsFolders { get; init; }

    /// <summary>The bits that pictures of 16 bits use, if these are fewer and the job names none; otherwise null.</summary>
    public int? UsedBits { get; init; }
}
