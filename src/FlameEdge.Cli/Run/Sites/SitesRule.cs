using FlameEdge.Planning;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Cli.Run.Sites;

/// <summary>Gives the job for tables Canoe's sites in place of trainers.</summary>
internal sealed class SitesRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken) =>
        draft.Outline = CanoeJobMaker.WithSites(draft.Outline);
}
