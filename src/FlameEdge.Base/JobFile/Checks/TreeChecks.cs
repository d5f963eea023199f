using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects settings that do not work with boosted trees, beyond the features that the traits exclude.</summary>
internal static class TreeChecks
{
    private const string Trees = "model: { kind: trees }";
    private const string Network = "model: { kind: mlp }";
    private const Traits Needs = Traits.CommonRounds | Traits.SharedTensors | Traits.SameRows | Traits.AllValues;
    private static readonly string[] s_training = ["learningRate", "huberDelta"];
    private static readonly string[] s_ofNetworks = ["activation", "freeze", "trainLast"];

    /// <summary>The traits that trees need and break.</summary>
    public static FeatureTraits TraitsAt(SpecNode model) =>
        new(Trees, model, Needs, Traits.SilentClients | Traits.PlainUpdates) { Alternative = Network };

    public static void Check(GraphIndex graph)
    {
        if (graph.Job is not { Model: { IsTrees: true } model, Root: SpecMapping root })
        {
            return;
        }

        var faults = OfSections(graph, root).Concat(OfTraining(graph, root)).Concat(OfDatasets(root));
        foreach (var (at, fault) in faults.Concat(graph.Channels.SelectMany(channel => OfCodecs(channel, model))))
        {
            graph.Problems.Add(at, $"{fault}, or use {Network}");
        }

        CheckRounds(graph, model, (root["rounds"] as SpecMapping)?["count"] ?? root);
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfSections(GraphIndex graph, SpecMapping root)
    {
        foreach (var key in EntriesOf(root["model"]).Select(entry => entry.Key).Where(key => s_ofNetworks.Contains(key.Text)))
        {
            yield return (key, $"model: trees have no layers; remove {key.Text}");
        }

        if (root["optimizer"] is { } optimizer)
        {
            yield return (optimizer, "optimizer: trees do not use one; remove optimizer");
        }

        // The traits exclude fedper, and the checks of live data report a live site.
        if (graph.Job.Personal is { Kind: not PersonalSpec.FedPer })
        {
            yield return (root["personal"] ?? root, "personal: all gateways share the same trees; remove personal");
        }

        var hasSites = root["canoe"] is not null || graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange));
        if (hasSites && !graph.Job.Canoe.IsLive)
        {
            yield return (root["model"] ?? root, "model: Canoe borrows parts of networks, not of trees; remove Canoe's sites");
        }
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfTraining(GraphIndex graph, SpecMapping root)
    {
        foreach (var (key, value) in EntriesOf(root["training"]).Where(entry => JobKeys.Training.Contains(entry.Key.Text)))
        {
            if (!s_training.Contains(key.Text))
            {
                yield return (key, $"training: trees take only {string.Join(" and ", s_training)}; remove {key.Text}");
            }
            else if (key.Text == "learningRate" && graph.Job.Training.LearningRate > 1)
            {
                yield return (value, "training: the learningRate of trees is at most 1; lower it");
            }
        }

        foreach (var role in graph.Roles)
        {
            foreach (var key in role.Settings.Keys.Where(key => JobKeys.Training.Contains(key)))
            {
                yield return (role.Name.Node, $"{role}: all roles grow trees with the same settings; remove {key} here");
            }
        }
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfDatasets(SpecMapping root) =>
        from entry in (root["datasets"] as SpecSequence)?.Items ?? []
        let word = (entry as SpecMapping)?["standardize"] as SpecScalar
        where string.Equals(word?.Text, "none", StringComparison.OrdinalIgnoreCase)
        select ((SpecNode)word, "standardize: trees need standardized features; remove standardize: none");

    private static IEnumerable<(SpecNode At, string Fault)> OfCodecs(ChannelDraft channel, ModelSpec model)
    {
        if (channel.UpCodec.Values == ValueKind.Float16)
        {
            yield return (channel.Name.Node, $"{channel}: float16 loses the small sums of trees; write codec: {{ up: bfloat16 }}");
        }

        var down = channel.DownCodec;
        if (down.Values != ValueKind.Plain || down.Own is not null || down.TopShare < TreeSettings.ChangedShare(model))
        {
            yield return (
                channel.Name.Node,
                $"{channel}: the trainers must receive the trees unchanged, but codec '{down}' changes values; name a codec for 'up' only, "
                    + "such as codec: { up: bfloat16 }"
            );
        }
    }

    private static void CheckRounds(GraphIndex graph, ModelSpec model, SpecNode at)
    {
        var count = graph.Job.Rounds.Count;
        var needed = TreeSettings.RoundsOf(model);
        var trees = model.Trees ?? TreeSettings.UsualTrees;
        if (count > needed)
        {
            graph.Problems.Add(
                at,
                $"rounds: {trees} trees are complete after {needed} rounds; remove count, raise model.trees, or use {Network}"
            );
        }
        else if (count > 0 && count < needed)
        {
            graph.Problems.Note(
                $"{at.Position}: rounds: count {count} leaves {Math.Min(trees, needed - count)} of {trees} trees empty; "
                    + $"without count the job has the {needed} rounds that they need"
            );
        }
    }

    private static IEnumerable<SpecEntry> EntriesOf(SpecNode? node) => (node as SpecMapping)?.Entries ?? [];
}
