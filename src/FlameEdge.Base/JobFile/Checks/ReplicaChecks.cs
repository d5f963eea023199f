using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks aggregator replicas that share a group without a coordinator.</summary>
internal static class ReplicaChecks
{
    private static readonly HashSet<string> s_aggregators =
    [
        Programs.Aggregator,
        Programs.MiddleAggregator,
        Programs.AsynchronousAggregator,
    ];

    public static void Check(GraphIndex graph)
    {
        foreach (var (role, below) in Replicated(graph))
        {
            Check(graph, role, below);
        }
    }

    /// <summary>The roles with several workers in a group, each with the channel to its trainers and the channel above it.</summary>
    public static IEnumerable<(RoleDraft Role, ChannelDraft Below, ChannelDraft Above)> Shared(GraphIndex graph)
    {
        foreach (var (role, below) in Replicated(graph))
        {
            if (Tagged(graph, role, FunctionTags.Fetch) is { } above)
            {
                yield return (role, below, above);
            }
        }
    }

    private static IEnumerable<(RoleDraft Role, ChannelDraft Below)> Replicated(GraphIndex graph)
    {
        foreach (
            var role in graph.Roles.Where(role =>
                s_aggregators.Contains(ProgramOf(graph, role)) && !graph.TagsOf(role).Contains(FunctionTags.Coordinate)
            )
        )
        {
            if (Tagged(graph, role, FunctionTags.Distribute) is { } below && HasEquals(role, below))
            {
                yield return (role, below);
            }
        }
    }

    private static void Check(GraphIndex graph, RoleDraft role, ChannelDraft below)
    {
        if (Tagged(graph, role, FunctionTags.Fetch) is not { } above)
        {
            graph.Problems.Add(
                role.Name.Node,
                $"{role}: several workers of it share a group of {below}, and each would keep a model and a record of its own; "
                    + "keep one (after a crash it continues with --resume), or give the replicas to a role between it and the trainers"
            );
            return;
        }

        var lower = below.Pair.Select(end => graph.Role(end.Value)).FirstOrDefault(other => other is not null && other != role);
        if (
            lower is not null
            && ProgramOf(graph, lower) is Programs.MiddleAggregator or Programs.AsynchronousAggregator or Programs.HybridTrainer
        )
        {
            graph.Problems.Add(
                role.Name.Node,
                $"{role}: its replicas share {lower}, and only trainers choose among replicas; "
                    + "give the replicas to the role right above the trainers, or add a coordinator"
            );
        }

        var places = role.Resolved.GroupBy(association => association.Groups.GetValueOrDefault(new(below.Name.Value)));
        if (
            places.FirstOrDefault(place =>
                place.Select(association => association.Groups.GetValueOrDefault(new(above.Name.Value))).Distinct().Count() > 1
            ) is
            { } split
        )
        {
            graph.Problems.Add(
                split.First().Node,
                $"{role}: the workers in group '{split.Key}' of {below} are replicas, so they must also be in the same group of {above}"
            );
        }
    }

    private static string ProgramOf(GraphIndex graph, RoleDraft role) =>
        role.Program?.Value ?? Programs.ThatFits(new(role.Name.Value), graph.TagsOf(role));

    private static bool HasEquals(RoleDraft role, ChannelDraft below) =>
        role
            .Resolved.GroupBy(association => association.Groups.GetValueOrDefault(new(below.Name.Value)))
            .Any(group => group.Sum(association => association.WorkerCount) > 1);

    private static ChannelDraft? Tagged(GraphIndex graph, RoleDraft role, string tag) =>
        graph
            .ChannelsOf(role)
            .FirstOrDefault(channel =>
                channel.FunctionTags?.Any(entry => entry.Role.Value == role.Name.Value && entry.Tags.Any(word => word.Value == tag)) == true
            );
}
