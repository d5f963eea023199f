using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>What a job with many sites does differently, so that its messages do not grow with the square of their number.</summary>
internal static class ManySites
{
    /// <summary>With up to this many sites, each sends its records at once and all watch each other.</summary>
    public const int Few = 30;

    /// <summary>The least time between two records of one of many sites.</summary>
    public static readonly TimeSpan RecordPause = TimeSpan.FromSeconds(10);

    /// <summary>True if a site is one of many. In lockstep none is: each batch depends on all records.</summary>
    public static bool Has(JobPlan plan, WorkerPlan site) =>
        plan.Job.Canoe.Lockstep is null
        && plan.Job.Graph.Channels.Any(channel =>
            channel.Has(site.Role, FunctionTags.Exchange)
            && site.Groups.TryGetValue(channel.Name, out var group)
            && plan.Members(channel.Name, group, site.Role).Count > Few
        );

    /// <summary>True if a worker watches another on this channel only once one of them writes to the other.</summary>
    /// <remarks>Live sites send their classes to all others, and so do sites with revoked models.</remarks>
    public static bool WatchOnDemand(JobPlan plan, WorkerPlan worker, ChannelSpec channel) =>
        channel.Has(worker.Role, FunctionTags.Exchange)
        && !channel.Has(worker.Role, FunctionTags.Announce)
        && plan.Job.Canoe is { IsLive: false, Revoked.Count: 0 }
        && plan.Job.Graph.Roles.Any(role => role.Name == worker.Role && role.Program == Programs.Site)
        && Has(plan, worker);
}
