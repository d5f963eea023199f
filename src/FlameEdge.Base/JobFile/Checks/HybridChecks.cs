using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks the channels of groups that sum around a ring and have an aggregator above them.</summary>
internal static class HybridChecks
{
    public static void Check(GraphIndex graph)
    {
        foreach (var role in graph.Roles)
        {
            var rings = Tagged(graph, role, FunctionTags.RingAllReduce);
            var uppers = Tagged(graph, role, FunctionTags.Fetch);
            if (role.Program?.Value == Programs.HybridTrainer || (rings.Count > 0 && uppers.Count > 0))
            {
                Check(graph, role, rings, uppers);
            }
        }
    }

    private static void Check(GraphIndex graph, RoleDraft role, List<ChannelDraft> rings, List<ChannelDraft> uppers)
    {
        var name = role.Name.Value;
        var at = role.Program?.Node ?? role.Name.Node;
        if (!role.IsDataConsumer)
        {
            graph.Problems.Add(at, $"{role}: a role that sums around a ring learns from data; set isDataConsumer: true");
        }

        if (rings is not [var ring])
        {
            graph.Problems.Add(
                at,
                $"{role}: {Programs.HybridTrainer} sums over one channel among equals, and the job has {rings.Count}; give it one with pair: [{name}, {name}]"
            );
            return;
        }

        if (uppers is not [var upper])
        {
            graph.Problems.Add(
                at,
                $"{role}: the leader of a ring sends its group's update over one channel, and the job has {uppers.Count}; "
                    + $"give it one with pair: [{name}, aggregator]"
            );
            return;
        }

        if (!Tagged(graph, role, FunctionTags.Upload).Contains(upper))
        {
            graph.Problems.Add(
                upper.Name.Node,
                $"{upper}: role '{name}' fetches here and must upload here too; give it funcTags [fetch, upload]"
            );
        }

        foreach (
            var group in role
                .Resolved.Where(association => association.WorkerCount > 0)
                .GroupBy(association => association.Groups.GetValueOrDefault(new(ring.Name.Value)))
        )
        {
            var above = group
                .Select(association => association.Groups.GetValueOrDefault(new(upper.Name.Value)).Value)
                .Distinct(StringComparer.Ordinal)
                .ToList();
            if (above.Count > 1)
            {
                graph.Problems.Add(
                    group.First().Node,
                    $"{ring}: group '{group.Key}' has members in the groups "
                        + $"{string.Join(" and ", above.Select(each => $"'{each}'"))} of {upper}, and only one leader; "
                        + "put its members into one of them"
                );
            }
        }
    }

    private static List<ChannelDraft> Tagged(GraphIndex graph, RoleDraft role, string tag) =>
        [
            .. graph
                .ChannelsOf(role)
                .Where(channel =>
                    channel.FunctionTags?.Any(entry => entry.Role.Value == role.Name.Value && entry.Tags.Any(word => word.Value == tag))
                    == true
                ),
        ];
}
