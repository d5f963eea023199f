using FlameEdge.Client.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Warns of channels whose local sums go through the broker, and so load a site's line more than a flat job does.</summary>
internal static class LineWarnings
{
    // In a ring of two, each member sends and receives one model, as in a flat job.
    private const int SmallestCostlyRing = 3;

    /// <summary>Writes one warning for each such channel. Needs no data.</summary>
    /// <param name="plan">The job with its workers.</param>
    /// <param name="isForFleet">True if a controller will place the workers, even if the job itself does not show that.</param>
    /// <param name="error">Receives the warnings.</param>
    public static void Write(JobPlan plan, bool isForFleet, TextWriter error)
    {
        foreach (var channel in plan.Job.Graph.Channels.Where(channel => (channel.Backend ?? plan.Job.Backend) == "mqtt"))
        {
            if ((OfRing(plan, channel) ?? OfTree(plan.Job, channel, isForFleet)) is { } cost)
            {
                error.WriteLine(
                    $"warning: channel '{channel.Name}': {cost}. If its workers share a local network, set backend: "
                        + $"{MqttChannelBackend.DirectName} on this channel. "
                        + "This is not needed if the broker, or a bridged one, is in that network."
                );
            }
        }
    }

    private static string? OfRing(JobPlan plan, ChannelSpec channel)
    {
        var role = channel.Pair.First;
        if (!channel.Has(role, FunctionTags.RingAllReduce))
        {
            return null;
        }

        var members = LargestGroup(plan, channel);
        if (plan.Job.Graph.Channels.Any(other => other.Has(role, FunctionTags.Upload)))
        {
            return members > 1
                ? "the ring's sums go through the broker, so a site's line carries two to three times as much as with one aggregator"
                : null;
        }

        return members >= SmallestCostlyRing
            ? "the ring's sums go through the broker, so a trainer's line carries up to twice as much as with one aggregator"
            : null;
    }

    // Only a controller is known to start a group's aggregator within its group. Started by hand, it may run beside the broker.
    private static string? OfTree(JobSpec job, ChannelSpec channel, bool isForFleet)
    {
        var roles = job.Graph.Roles.Where(role => role.Name == channel.Pair.First || role.Name == channel.Pair.Second).ToList();
        var hasGroups = channel.GroupLabel is not null || channel.Groups.Any(static group => group != GroupName.Default);
        var middle = roles.Find(role =>
            channel.Has(role.Name, FunctionTags.Aggregate) && job.Graph.Channels.Any(other => other.Has(role.Name, FunctionTags.Upload))
        );
        return
            middle is not null
            && hasGroups
            && roles.Exists(static role => role.IsDataConsumer)
            && (isForFleet || FleetReading.DependsOnFleet(job))
            ? $"on a fleet, '{middle.Name}' runs within its group, but exchanges models with it through the broker, "
                + "so a site's line carries more than with one aggregator"
            : null;
    }

    // If the fleet decides the members, a group may have any size.
    private static int LargestGroup(JobPlan plan, ChannelSpec channel) =>
        FleetReading.DependsOnFleet(plan.Job)
            ? int.MaxValue
            : plan
                .Workers.Where(worker => worker.Groups.ContainsKey(channel.Name))
                .CountBy(worker => worker.Groups[channel.Name])
                .Select(static group => group.Value)
                .DefaultIfEmpty()
                .Max();
}
