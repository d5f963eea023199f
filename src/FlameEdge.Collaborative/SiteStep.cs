using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;

namespace FlameEdge.Collaborative;

/// <summary>The result of one batch at a site.</summary>
/// <param name="Alarm">True if the drift detector fired.</param>
/// <param name="Requests">The requests to send to the directory.</param>
/// <param name="Verdicts">The decisions about received packets.</param>
public sealed record SiteStep(bool Alarm, IReadOnlyList<KnowledgeRequest> Requests, IReadOnlyList<Verdict> Verdicts)
{
    /// <summary>The specialists that the site's own network no longer needs. They are stored in case their class returns.</summary>
    public IReadOnlyList<Stage> Retired { get; init; } = [];

    /// <summary>The classes whose retired specialist was reactivated, without network traffic.</summary>
    public IReadOnlyList<int> Recalled { get; init; } = [];
}
