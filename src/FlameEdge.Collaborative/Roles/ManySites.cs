using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Rules for jobs with many sites. They keep the number of messages from growing with the square of the number of sites.</summary>
internal static class ManySites
{
    /// <summary>With up to this many sites, each sends its records at once and all watch each other.</summary>
    public const int Few = 30;

    /// <summary>The minimum time between two records of a site, in a job with many sites.</summary>
    public static readonly TimeSpan RecordPause = TimeSpan.FromSeconds(10);

    /// <summary>
    /// True if the site's group has many sites. Always false in lockstep, because each batch then depends on all records.
    /// </summary>
    public static bool Has(JobPlan plan, WorkerPlan site) =>
        plan.Job.Canoe.Lockstep is null
        && plan.Job.Graph.Channels.Any(channel =>
            channel.Has(site.Role, FunctionTags.Exchange)
            && site.Groups.TryGetValue(channel.Name, out var group)
            && plan.Members(channel.Name, group, site.Role).Count > Few
        );

    /// <summary>True if workers on this channel watch each other only after one has written to the other.</summary>
    /// <remarks>
    /// False in live jobs and in jobs with revoked models, because their sites send classes or revocations to all others.
    /// </remarks>
    public static bool WatchOnDemand(JobPlan plan, WorkerPlan worker, ChannelSpec channel) =>
        channel.Has(worker.Role, FunctionTags.Exchange)
        && !channel.Has(worker.Role, FunctionTags.Announce)
        && plan.Job.Canoe is { IsLive: false, Revoked.Count: 0 }
        && plan.Job.Graph.Roles.Any(role => role.Name == worker.Role && role.Program == Programs.Site)
        && Has(plan, worker);
}
