namespace FlameEdge.Planning;

/// <summary>The settings that turn a <see cref="JobOutline"/> into a Canoe job.</summary>
internal sealed record SiteOutline
{
    /// <summary>The rows of a batch, unless a site has fewer.</summary>
    public const int UsualBatchRows = 16;

    /// <summary>The rows of a batch.</summary>
    public int BatchRows { get; init; } = UsualBatchRows;

    /// <summary>The names of all sites' classes, in the order of the outputs; empty for numbered classes.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>The rows of a class that a helper needs; null for the default.</summary>
    public int? LeastCount { get; init; }

    /// <summary>The batches between two savings of a site's state; null for the default.</summary>
    public int? SaveEvery { get; init; }
}
