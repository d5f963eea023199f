using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that a coordinator is a single worker with a channel to each level.</summary>
internal static class CoordinationChecks
{
    /// <summary>The default function tags of a channel to a role with the program <c>coordinator</c>; null for other channels.</summary>
    public static List<(LocatedName Role, IReadOnlyList<LocatedName> Tags)>? TagsOf(GraphIndex graph, ChannelDraft channel)
    {
        if (channel.Pair is not [var first, var second] || IsCoordinator(first) == IsCoordinator(second))
        {
            return null;
        }

        var (coordinator, other) = IsCoordinator(first) ? (first, second) : (second, first);
        var isLower = graph.Channels.Any(edge =>
            edge.Pair is [var lower, var upper] && lower.Value == other.Value && upper.Value != other.Value && !IsCoordinator(upper)
        );
        var towards =
            graph.Role(other.Value) is { IsDataConsumer: true } ? FunctionTags.CoordinateWithTrainer
            : isLower ? FunctionTags.CoordinateWithMiddle
            : FunctionTags.CoordinateWithTop;
        return [(other, [new(FunctionTags.Coordinate, channel.Name.Node)]), (coordinator, [new(towards, channel.Name.Node)])];

        bool IsCoordinator(LocatedName end) => graph.Role(end.Value)?.Program?.Value == Programs.Coordinator;
    }

    public static void Check(GraphIndex graph)
    {
        foreach (
            var role in graph.Roles.Where(role =>
                (role.Program?.Value ?? Programs.ThatFits(new(role.Name.Value), graph.TagsOf(role))) == Programs.Coordinator
            )
        )
        {
            CheckRole(graph, role);
        }
    }

    private static void CheckRole(GraphIndex graph, RoleDraft role)
    {
        var tags = graph.TagsOf(role).ToList();
        foreach (
            var (tag, whom) in new[]
            {
                (FunctionTags.CoordinateWithTop, "the top aggregator"),
                (FunctionTags.CoordinateWithMiddle, "the middle aggregators"),
                (FunctionTags.CoordinateWithTrainer, "the trainers"),
            }
        )
        {
            var count = tags.Count(word => word == tag);
            if (count != 1)
            {
                graph.Problems.Add(
                    role.Name.Node,
                    $"{role}: it coordinates and has {count} channels to {whom} ({tag}); give it one, as in {{ name: plans, pair: [{role.Name.Value}, …] }}"
                );
            }
        }

        var workers = role.Replica * (role.Associations?.Count ?? 1);
        if (workers != 1)
        {
            graph.Problems.Add(
                role.Name.Node,
                $"{role}: {workers} coordinators would decide about the same workers; keep one, with replica 1 and one groupAssociation"
            );
        }
    }
}
