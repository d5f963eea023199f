using FlameEdge.Collaborative.Live;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Reports what a live site knows and lacks, as events and in its agent's retained state.</summary>
/// <param name="context">The job and the worker.</param>
/// <param name="rows">The site's connection to its telemetry dataset.</param>
/// <param name="events">Posts the events.</param>
internal sealed class SiteReports(RoleContext context, SharedSite site, LiveRows rows, SiteEvents events)
{
    // A dataset's label adds rows all the time, and some links are metered. So a small change is reported late, or not at all if there are
    // many rows.
    private const int ChangedShare = 10;
    private const int ManyRows = 500;
    private static readonly TimeSpan s_smallChangeWaits = TimeSpan.FromMinutes(1);
    private readonly double _leastCount = CanoeTerms.DirectoryOf(context.Job.Canoe).LeastCount;
    private string _needs = string.Empty;
    private IReadOnlyList<SiteClass> _known = [];
    private long _knownAt;

    /// <summary>Reports what has changed.</summary>
    public void Report()
    {
        ReportNeeds();
        var known = site.Known(_leastCount, rows.AgentOf);
        var mayBeSmall = context.Time.GetElapsedTime(_knownAt) >= s_smallChangeWaits;
        if (known.Count != _known.Count || _known.Zip(known).Any(pair => IsNews(pair.First, pair.Second, mayBeSmall)))
        {
            _known = known;
            _knownAt = context.Time.GetTimestamp();
            context.Knows(known);
            events.Known(site.Batches, known);
        }
    }

    private static bool IsNews(SiteClass before, SiteClass now, bool mayBeSmall) =>
        before with { Rows = now.Rows } != now
        || Math.Abs((long)now.Rows - before.Rows) * ChangedShare > before.Rows
        || (mayBeSmall && now.Rows != before.Rows && now.Rows < ManyRows);

    private void ReportNeeds()
    {
        string[] unwatched = rows.IsUnwatched ? [$"needs a monitor with the model {rows.Job} for alarms"] : [];
        string[] full = site.Classes.Unplaced is { } name ? [$"has no room for the class {name}"] : [];
        var all = string.Join("; ", [.. unwatched, .. full, .. site.Needs(_leastCount)]);
        if (all == _needs)
        {
            return;
        }

        _needs = all;
        var agent = rows.AgentOf(site.Name);
        context.Lacks(all.Length == 0 ? null : $"{agent} {all}");
        if (all.Length > 0)
        {
            events.Waiting(site.Batches, agent, all);
        }
    }
}
