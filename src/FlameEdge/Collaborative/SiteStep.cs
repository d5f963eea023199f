using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;

namespace FlameEdge.Collaborative;

/// <summary>What came of a batch.</summary>
/// <param name="Alarm">True if the drift detector fired.</param>
/// <param name="Requests">What to send to the directory.</param>
/// <param name="Verdicts">What was decided on packets.</param>
public sealed record SiteStep(bool Alarm, IReadOnlyList<KnowledgeRequest> Requests, IReadOnlyList<Verdict> Verdicts)
{
    /// <summary>Specialists that the own network no longer needs; they are kept cold.</summary>
    public IReadOnlyList<Stage> Retired { get; init; } = [];

    /// <summary>Classes whose specialist was brought back from the cold store, without traffic.</summary>
    public IReadOnlyList<int> Recalled { get; init; } = [];
}
