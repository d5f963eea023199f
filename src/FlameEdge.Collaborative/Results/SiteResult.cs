using System.Text.Json;
using FlameEdge.Models.Description;

namespace FlameEdge.Collaborative.Results;

/// <summary>A site at the end of its stream.</summary>
/// <param name="Site">The site. Use it only during the call that receives this result.</param>
/// <param name="SampleShape">Dimensions of one row.</param>
/// <param name="Description">The site's columns, scale and outputs; null if its rows come from a stored stream or from code.</param>
/// <param name="Summary">Its score, and what it has borrowed.</param>
internal sealed record SiteResult(ISite Site, IReadOnlyList<int> SampleShape, DataDescription? Description, SiteSummary Summary);

/// <summary>The content of <c>SITE/site.json</c>.</summary>
/// <param name="Batches">The batches that the site has learned, with its warm-up.</param>
/// <param name="Score">Null if it has no rows for a score.</param>
/// <param name="Borrowed">One entry for each helper, and then one for each helper that has lent ahead.</param>
/// <param name="Lacks">The classes of which the site has neither a row nor help.</param>
internal sealed record SiteSummary(long Batches, FinalScore? Score, IReadOnlyList<Loan> Borrowed, IReadOnlyList<string> Lacks)
{
    /// <summary><c>computed</c> or <c>learned</c>; null for a site that answers as during its stream.</summary>
    public string? LastLayer { get; init; }

    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, ResultsJson.Default.SiteSummary);
}
