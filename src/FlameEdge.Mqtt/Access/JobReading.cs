using FlameEdge.Control.Content;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Topology;
using FlameEdge.Topology.Checks;

namespace FlameEdge.Mqtt.Access;

/// <summary>The filters that an agent must be allowed to read, so that it can run any worker of a job that it may get.</summary>
internal static class JobReading
{
    // A movable worker needs a filter at every agent. Above this number per group, one filter for the whole group keeps the lists small.
    private const int NamedWorkers = 16;

    /// <summary>The filters for one job.</summary>
    public static IEnumerable<string> Of(string prefix, JobPlan plan, AgentId agent)
    {
        var job = plan.Job.Name.Value;
        foreach (var filter in Notices(prefix, job, agent.Value))
        {
            yield return filter;
        }

        var growing = plan.Workers.Where(worker => IsForManyDevices(plan, worker)).Select(worker => worker.Role).ToHashSet();
        var seats = plan
            .Workers.Where(worker => worker.Agent is null || worker.Agent == agent)
            .SelectMany(worker => worker.Groups.Select(place => (Channel: place.Key.Value, Group: place.Value.Value, Worker: worker)));
        foreach (var place in seats.GroupBy(seat => (seat.Channel, seat.Group), seat => seat.Worker).OrderBy(place => place.Key))
        {
            // The controller numbers the workers of a growing role as gateways join, and makes groups from their tags.
            var grows = place.Any(worker => growing.Contains(worker.Role));
            var channel = place.Key.Channel;
            var group = grows && place.Key.Group == DatasetLabels.AnyGroup ? "+" : place.Key.Group;
            yield return $"{prefix}/here/{job}/{channel}/{group}/+/+";
            IEnumerable<string> to =
                grows || place.Count() > NamedWorkers
                    ? ["+"]
                    : place.Select(worker => worker.Role.Value).Distinct().Concat(place.Select(worker => worker.Id.Value));
            foreach (var receiver in to)
            {
                yield return $"{prefix}/data/{job}/{channel}/{group}/+/+/{receiver}";
            }
        }
    }

    /// <summary>The filters for all jobs, including later ones.</summary>
    public static IEnumerable<string> OfAny(string prefix) =>
        [$"{prefix}/job/+/+/state", $"{prefix}/here/+/+/+/+/+", $"{prefix}/data/+/+/+/+/+/+"];

    // In a plan, one worker represents all gateways of an onBoard entry. Another represents all groups that their tags will make.
    private static bool IsForManyDevices(JobPlan plan, WorkerPlan worker) =>
        (worker.Dataset is { } dataset && plan.Job.Datasets.GetValueOrDefault(dataset)?.OnBoard is not null)
        || (
            worker.Groups.Values.Any(static group => group.Value == DatasetLabels.AnyGroup)
            && plan.Job.Datasets.Values.Any(static spec => spec.OnBoard is not null || spec.OpenLabel is not null)
        );

    private static IEnumerable<string> Notices(string prefix, string job, string agent)
    {
        var content = $"{job}/{ContentEndpoint.Channel}/{GroupName.Default}";
        return
        [
            $"{prefix}/job/{job}/+/state",
            $"{prefix}/here/{content}/+/+",
            $"{prefix}/data/{content}/+/+/agent",
            $"{prefix}/data/{content}/+/+/{agent}_0",
            new CertificateTopics(prefix).To(agent),
        ];
    }
}
