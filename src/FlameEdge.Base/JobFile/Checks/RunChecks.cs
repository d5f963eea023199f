using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that a job can run here. Its roles need programs, and this version must implement its optimizer and selectors.</summary>
internal static class RunChecks
{
    public static void Check(GraphIndex graph, IReadOnlySet<string> programs, IReadOnlySet<RoleName>? rolesHere)
    {
        foreach (var role in graph.Roles.Where(role => rolesHere?.Contains(new(role.Name.Value)) != false))
        {
            var tags = graph.TagsOf(role).Distinct(StringComparer.Ordinal).ToArray();
            var program = role.Program?.Value ?? Programs.ThatFits(new(role.Name.Value), tags);
            if (!programs.Contains(program))
            {
                var why = role.Program is null
                    ? $"no included program fits its function tags ({string.Join(", ", tags)}); name one with program:"
                    : $"this program does not include the program '{program}'; use";
                graph.Problems.Add(
                    (role.Program ?? role.Name).Node,
                    $"{role}: {why} {string.Join(", ", programs.Order(StringComparer.Ordinal))}{graph.Problems.Hint(program, programs)}"
                );
            }
        }

        // Flame's jobs do not name the feature that separates the groups of fedgft.
        Implemented(
            graph,
            "optimizer",
            graph.Job.Optimizer,
            [.. Vocabulary.Own.Optimizers.Where(kind => kind != OptimizerSpec.FedGft || graph.Job.OptimizerSpec.Fairness is not null)]
        );
        foreach (
            var channel in graph
                .Channels.Where(channel => channel.Selector?.Value != channel.SelectorSpec.Kind)
                .DistinctBy(channel => channel.Selector?.Node)
        )
        {
            // These are selectors that only Flame has, or that lack a count.
            Implemented(graph, "selector", channel.Selector, [SelectorSpec.All, "default"]);
        }
    }

    private static void Implemented(GraphIndex graph, string what, LocatedName? word, string[] implemented)
    {
        // A word that no format knows has been reported already.
        if (
            word is { } given
            && !implemented.Contains(given.Value)
            && (graph.Job.Words.Optimizers.Contains(given.Value) || graph.Job.Words.Selectors.Contains(given.Value))
        )
        {
            graph.Problems.Add(
                given.Node,
                $"the {what} '{given.Value}' is Flame's and does not run here yet; use {string.Join(" or ", implemented)}"
            );
        }
    }
}
