using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>The rule of placement, plain and slow: for each worker it counts and judges every agent again.</summary>
internal sealed class PlainPlacement(IReadOnlyList<AgentBirth> online, int largestTask)
{
    public List<(JobSpec Job, WorkerRecord Worker)> Placed { get; } = [];

    public PlacementChoice Choose(JobSpec job, WorkerRecord worker)
    {
        var homes = online.OrderBy(agent => agent.Agent, StringComparer.Ordinal).ToList();
        if (Placement.DataOf(job, worker.ToPlan()) is { } id)
        {
            var dataset = job.Datasets[id];
            var named = homes.FindAll(agent => agent.Agent == dataset.Agent?.Value);
            var holders = homes.FindAll(agent =>
                agent.Datasets.Any(known => known.Name == id.Value) || (dataset.IsLive && agent.Unlabelled?.Contains(id.Value) == true)
            );
            var isOnlyThere = dataset.NameOnDevice is not null || named.Exists(agent => !worker.Refused.ContainsKey(agent.Agent));
            var withData = isOnlyThere ? named : [.. holders, .. named.Except(holders)];
            if (withData.Count > 0)
            {
                homes = withData;
            }
            else if (dataset.Agent is { } away)
            {
                return new(null, $"its data '{id}' is on {away}, which is offline");
            }
            else if (dataset.Source is null)
            {
                return new(null, $"its data '{id}' is not on any online agent");
            }
        }

        var fitting = homes.Where(agent => Lacks(job, worker, agent).Count == 0);
        var lacks = homes.SelectMany(agent => Lacks(job, worker, agent), (agent, text) => (text, agent.Agent));
        return homes.Count == 0 ? new(null, "no agent is online")
            : fitting.OrderBy(agent => On(agent).Count).ThenBy(agent => agent.Agent, StringComparer.Ordinal).FirstOrDefault() is { } best
                ? new(best.Agent, null)
            : new(null, Placement.Grouped(lacks));
    }

    private static RoleSpec RoleOf(JobSpec job, WorkerRecord worker) => job.Graph.Roles.Single(role => role.Name == worker.Role);

    private List<(JobSpec Job, WorkerRecord Worker)> On(AgentBirth agent) => Placed.FindAll(entry => entry.Worker.Agent == agent.Agent);

    private List<string> Lacks(JobSpec job, WorkerRecord worker, AgentBirth agent)
    {
        if (worker.Refused.TryGetValue(agent.Agent, out var refusal))
        {
            return [refusal];
        }

        var here = On(agent);
        var memory = agent.Hardware.MemoryBytes;
        var left = agent.Limits with
        {
            MemoryBytes = memory - here.Sum(entry => RoleOf(entry.Job, entry.Worker).Needs.MemoryBytes ?? 0),
            StorageBytes = agent.Hardware.FreeStorageBytes - here.Sum(entry => RoleOf(entry.Job, entry.Worker).Needs.StorageBytes ?? 0),
        };
        var models = here.Where(entry => entry.Job.Name == job.Name).Sum(entry => WorkerMemory.LeastOf(job, RoleOf(job, entry.Worker)));
        var found = Fitness.Shortfalls(new RoleNeeds(job, RoleOf(job, worker)), agent with { Limits = left }, memory - models);
        if (here.Count >= agent.Limits.Workers)
        {
            found.Add($"workers: has {here.Count}, at most {agent.Limits.Workers}");
        }

        if (agent.Protocol == 0)
        {
            return ["upgrade the agent: different releases do not train together"];
        }

        here.Add((job, worker));
        var jobs = here.DistinctBy(entry => entry.Job.Name).Count();
        if (160 + (420 * jobs) + here.Sum(entry => (2 * entry.Worker.Id.Length) + 24) > largestTask)
        {
            found.Add("task: with another worker, the agent's task would exceed 4096 bytes");
        }

        return found;
    }
}
