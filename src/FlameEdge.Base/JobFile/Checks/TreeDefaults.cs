using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Gives a valid job with boosted trees a common scale and a downward codec, unless its author chose them.</summary>
internal static class TreeDefaults
{
    public static void Apply(GraphIndex graph)
    {
        if (graph.Job.Model is { IsTrees: true } model)
        {
            ShareScale(graph);
            SendChanges(graph, new CodecSpec { IsDelta = true, TopShare = TreeSettings.ChangedShare(model) });
        }
    }

    // A bin must cover the same values on all trainers and in the evaluation data, even if their datasets come from different entries.
    private static void ShareScale(GraphIndex graph)
    {
        var datasets = graph.Job.Datasets;
        var names = graph.Roles.SelectMany(role => role.DatasetGroups ?? []).SelectMany(group => group.Datasets);
        var ids = names.Select(name => new DatasetId(name.Value)).ToHashSet();
        var learned = datasets.Values.Where(dataset => ids.Contains(dataset.Id)).ToList();
        var common = learned.Find(dataset => dataset.Standardize.Kind != "none")?.Standardize ?? Pooled(graph, learned);
        foreach (var dataset in datasets.Values.Where(dataset => dataset.Standardize.Kind == "none").ToList())
        {
            datasets[dataset.Id] = dataset with { Standardize = common };
        }
    }

    private static StandardizeSpec Pooled(GraphIndex graph, List<DatasetSpec> learned)
    {
        if ((graph.Job.Root as SpecMapping)?["secureAggregation"] is { } secure && graph.Job.SecureAggregation is not null)
        {
            graph.Problems.Note(
                $"{secure.Position}: secureAggregation: gateways send no sums for the pooled scale of trees, so it needs all files "
                    + "in one place. On a fleet, write standardize: { mean: …, deviation: … } in the datasets"
            );
        }

        return new() { Kind = "pooled", Pool = [.. learned.Select(dataset => dataset.Source).OfType<SourceSpec>().Distinct()] };
    }

    // Assigns the codec from the top down, because a middle aggregator can only pass on the changes that it receives.
    private static void SendChanges(GraphIndex graph, CodecSpec changes)
    {
        var breaking = JobFeatures.Of(graph, isToRun: true).Where(feature => feature.Breaks.HasFlag(Traits.LastModel)).ToList();
        var open = graph
            .Channels.Where(channel => !channel.NamesDownCodec && channel.RolesWith(FunctionTags.Distribute).Any())
            .Where(channel => !breaking.Exists(feature => feature.On?.Contains(channel) != false))
            .ToList();
        while (open.Find(channel => ChannelsAbove(graph, channel).All(above => above.DownCodec == changes)) is { } next)
        {
            next.DownCodec = changes;
            open.Remove(next);
        }
    }

    private static IEnumerable<ChannelDraft> ChannelsAbove(GraphIndex graph, ChannelDraft channel) =>
        graph.Channels.Where(other =>
            other.RolesWith(FunctionTags.Fetch).Intersect(channel.RolesWith(FunctionTags.Distribute), StringComparer.Ordinal).Any()
        );
}
