using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that each group of a channel has members on both sides.</summary>
/// <remarks>A group without members is allowed. So is a group with a single peer, which has nothing to exchange but works.</remarks>
internal static class GroupChecks
{
    public static void Check(GraphIndex graph)
    {
        var members = CountMembers(graph);
        while (LeaveOutOne(graph, members))
        {
            members = CountMembers(graph);
        }

        foreach (var channel in graph.Channels)
        {
            if (channel.Pair is not [var first, var second] || graph.Role(first.Value) is null || graph.Role(second.Value) is null)
            {
                continue;
            }

            foreach (var group in channel.Groups)
            {
                var here = members.GetValueOrDefault((channel.Name.Value, group.Value, first.Value));
                var there = members.GetValueOrDefault((channel.Name.Value, group.Value, second.Value));
                if (here.Count > 0 != there.Count > 0)
                {
                    var (present, presentRole, absentRole) = here.Count > 0 ? (here, first, second) : (there, second, first);
                    graph.Problems.Add(
                        present.Node!,
                        $"{channel}: group '{group.Value}' has {present.Count} of role '{presentRole.Value}' but none of role "
                            + $"'{absentRole.Value}'; let '{absentRole.Value}' join it too, or remove it"
                    );
                }
            }
        }

        CheckQuorum(graph, members);
    }

    // An aggregator whose group has no trainer in this job would wait forever, so it is removed. The other aggregators stay.
    private static bool LeaveOutOne(
        GraphIndex graph,
        Dictionary<(string Channel, string Group, string Role), (int Count, SpecNode? Node)> members
    )
    {
        foreach (var role in graph.Roles.Where(role => !role.IsDataConsumer && role.Resolved.Count > 1))
        {
            foreach (
                var channel in graph
                    .ChannelsOf(role)
                    .Where(channel => channel.Pair is [var first, var second] && first.Value != second.Value)
            )
            {
                var other = channel.Pair.First(end => end.Value != role.Name.Value).Value;
                var distributes = (channel.FunctionTags ?? []).Any(entry =>
                    entry.Role.Value == role.Name.Value && entry.Tags.Any(tag => tag.Value == FunctionTags.Distribute)
                );
                var unused = !distributes
                    ? null
                    : role.Resolved.Find(association =>
                        association.Groups.TryGetValue(new(channel.Name.Value), out var group)
                        && !members.ContainsKey((channel.Name.Value, group.Value, other))
                    );
                if (unused is not null)
                {
                    role.Resolved.Remove(unused);
                    graph.Problems.Note(
                        $"{channel}: group '{unused.Groups[new(channel.Name.Value)].Value}' has no '{other}' in this job, so its {role} is left out"
                    );
                    return true;
                }
            }
        }

        return false;
    }

    private static Dictionary<(string Channel, string Group, string Role), (int Count, SpecNode? Node)> CountMembers(GraphIndex graph)
    {
        var members = new Dictionary<(string, string, string), (int Count, SpecNode? Node)>();
        foreach (var role in graph.Roles)
        {
            foreach (var association in role.Resolved.Where(association => association.WorkerCount > 0))
            {
                foreach (var (channel, group) in association.Groups)
                {
                    var key = (channel.Value, group.Value, role.Name.Value);
                    var known = members.GetValueOrDefault(key);
                    members[key] = (known.Count + association.WorkerCount, known.Node ?? association.Node);
                }
            }
        }

        return members;
    }

    private static void CheckQuorum(
        GraphIndex graph,
        Dictionary<(string Channel, string Group, string Role), (int Count, SpecNode? Node)> members
    )
    {
        // The number of datasets that match a pattern is known only on the fleet.
        if (
            graph.Job is not { QuorumNode: { } node, Rounds.Quorum: { } quorum }
            || members.Count == 0
            || graph.Job.Datasets.Values.Any(dataset => dataset.OnBoard is not null)
        )
        {
            return;
        }

        var uploaders = graph
            .Channels.SelectMany(channel => channel.FunctionTags ?? [], (channel, entry) => (channel, entry))
            .Where(pair => pair.entry.Tags.Any(tag => tag.Value == FunctionTags.Upload))
            .Select(pair => (pair.channel.Name.Value, pair.entry.Role.Value))
            .ToHashSet();
        var largest = members
            .Where(entry => uploaders.Contains((entry.Key.Channel, entry.Key.Role)))
            .Select(entry => entry.Value.Count)
            .DefaultIfEmpty()
            .Max();
        if (largest > 0 && quorum > largest)
        {
            graph.Problems.Add(
                node,
                $"rounds: quorum is {quorum}, but no aggregator has more than {largest} workers; lower it, or write 'all' or a share such as 80%"
            );
        }
    }
}
