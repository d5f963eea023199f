using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the agents that belong to a worker's group: those with the group's data, and those with its label.</summary>
/// <param name="agents">The agents that are online.</param>
/// <param name="holders">The online agents that have a dataset for which the job names no agent.</param>
internal sealed class GroupHomes(JobSpec job, IReadOnlyList<AgentBirth> agents, Func<DatasetSpec, IEnumerable<string>> holders)
{
    private readonly Dictionary<(ChannelName, GroupName, RoleName), HashSet<string>> _holders = [];

    private JobPlan Plan => field ??= Expansion.Expand(job);

    private Dictionary<RoleName, int> Levels => field ??= LevelsOf(job.Graph);

    private HashSet<string> AllHolders => field ??= [.. job.Datasets.Values.SelectMany(HoldersOf)];

    private ILookup<string?, (string Label, string Agent)> ByValue =>
        field ??= agents
            .SelectMany(static birth => birth.Labels, static (birth, label) => (birth.Agent, Label: label))
            .ToLookup(
                static one => SafeName.From(one.Label.Value ?? string.Empty),
                static one => (one.Label.Key, one.Agent),
                StringComparer.Ordinal
            );

    /// <summary>The group that a worker serves or learns in; null if it has none but the default group.</summary>
    public WorkerGroup? Of(WorkerPlan worker)
    {
        foreach (var channel in job.Graph.Channels)
        {
            if (!worker.Groups.TryGetValue(channel.Name, out var group) || group == GroupName.Default)
            {
                continue;
            }

            var labelled = ByValue[group.Value]
                .Where(one => (channel.GroupLabel ?? one.Label) == one.Label)
                .Select(static one => one.Agent);
            if (worker.Dataset is not null)
            {
                return new(group, labelled.ToHashSet(StringComparer.Ordinal));
            }

            if (LeadsDown(channel, worker.Role))
            {
                // An agent with the data of another group belongs there, whatever else its labels say.
                var below = HoldersBelow(channel, group, worker.Role);
                return new(group, below.Concat(labelled.Where(agent => !AllHolders.Contains(agent))).ToHashSet(StringComparer.Ordinal));
            }
        }

        return null;
    }

    // The number of channels between each role and the nearest one that consumes data.
    private static Dictionary<RoleName, int> LevelsOf(TopologyGraph graph)
    {
        var levels = graph.Roles.Where(static role => role.IsDataConsumer).ToDictionary(static role => role.Name, static _ => 0);
        var open = new Queue<RoleName>(levels.Keys);
        while (open.TryDequeue(out var role))
        {
            foreach (var channel in graph.Channels.Where(channel => channel.Pair.First == role || channel.Pair.Second == role))
            {
                if (levels.TryAdd(channel.OtherThan(role), levels[role] + 1))
                {
                    open.Enqueue(channel.OtherThan(role));
                }
            }
        }

        return levels;
    }

    private bool LeadsDown(ChannelSpec channel, RoleName role) =>
        Levels.GetValueOrDefault(channel.OtherThan(role)) < Levels.GetValueOrDefault(role);

    private HashSet<string> HoldersBelow(ChannelSpec channel, GroupName group, RoleName role)
    {
        if (!_holders.TryGetValue((channel.Name, group, role), out var known))
        {
            known = [.. Plan.Members(channel.Name, group, channel.OtherThan(role)).SelectMany(HoldersAtOrBelow)];
            _holders[(channel.Name, group, role)] = known;
        }

        return known;
    }

    private IEnumerable<string> HoldersAtOrBelow(WorkerPlan worker) =>
        worker.Dataset is { } dataset
            ? HoldersOf(job.Datasets[dataset])
            : job
                .Graph.Channels.Where(channel => worker.Groups.ContainsKey(channel.Name) && LeadsDown(channel, worker.Role))
                .SelectMany(channel => HoldersBelow(channel, worker.Groups[channel.Name], worker.Role));

    private IEnumerable<string> HoldersOf(DatasetSpec dataset) => dataset.Agent is { } agent ? [agent.Value] : holders(dataset);
}

/// <summary>A named group of a channel.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Agents">The agents that belong to it. Those that the job names are listed even while they are offline.</param>
internal sealed record WorkerGroup(GroupName Name, IReadOnlySet<string> Agents);
