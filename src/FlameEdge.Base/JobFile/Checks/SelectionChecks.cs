using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that each selector is on a channel where it can choose clients.</summary>
internal static class SelectionChecks
{
    public static void Check(GraphIndex graph)
    {
        foreach (var channel in graph.Channels.Where(channel => channel.SelectorSpec.Kind != SelectorSpec.All))
        {
            CheckChannel(graph, channel, channel.SelectorSpec.Kind, channel.Selector?.Node ?? channel.Name.Node);
        }
    }

    private static void CheckChannel(GraphIndex graph, ChannelDraft channel, string kind, SpecNode at)
    {
        var ends = channel.Pair.Select(end => graph.Role(end.Value)).OfType<RoleDraft>().ToList();
        if (!(channel.FunctionTags ?? []).Any(entry => entry.Tags.Any(tag => tag.Value == FunctionTags.Distribute)))
        {
            graph.Problems.Add(
                at,
                $"{channel}: selector: {kind} chooses which workers get the model, but no role distributes models here; remove it"
            );
        }

        if (kind == SelectorSpec.Poisson)
        {
            CheckPoisson(graph, channel, ends, at);
        }
    }

    // The privacy accounting assumes that the aggregator that adds the noise also draws each single client.
    private static void CheckPoisson(GraphIndex graph, ChannelDraft channel, List<RoleDraft> ends, SpecNode at)
    {
        if (graph.Job.Privacy is not { Kind: PrivacySpec.Server })
        {
            graph.Problems.Add(
                at,
                $"{channel}: selector: poisson may draw no trainer, which needs privacy: {{ kind: server }}; add that, or use random"
            );
        }

        if (
            !ends.Exists(role => role.IsDataConsumer && !graph.TagsOf(role).Contains(FunctionTags.RingAllReduce))
            || ends.Exists(role => !role.IsDataConsumer && graph.TagsOf(role).Contains(FunctionTags.Fetch))
        )
        {
            graph.Problems.Add(
                at,
                $"{channel}: selector: poisson draws single trainers for the aggregator that adds privacy's noise; "
                    + "put it on a channel from trainers straight to the top"
            );
        }
    }
}
