using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the roles of Canoe jobs with an own network, which agents up to 3d9c7400 cannot run.</summary>
internal static class PatchJobs
{
    /// <summary>An agent lists this under <c>supports</c> if it can run these roles.</summary>
    public const string Support = "patches";

    /// <summary>True for a site with an own network, and for every role of a job with a key that older agents reject.</summary>
    public static bool Has(JobSpec job, RoleSpec role) => job.Canoe.Numbers.ContainsKey("share") || job.IsPatchedIn(role);
}
