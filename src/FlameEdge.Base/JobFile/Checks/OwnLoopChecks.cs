using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects settings that cannot work with a user's own loop, which shows FlameEdge neither gradients nor rows.</summary>
internal static class OwnLoopChecks
{
    private const string NeedsGradients = "needs gradients, which only the loop of kind: own has";
    private const string NeedsRows = "needs rows, which only the loop of kind: own has";
    private const string Unseen = "never reaches the loop of kind: own";

    private static readonly string[] s_ofRows = ["sampler", "personal", "evaluation"];
    private static readonly string[] s_ofLayers = ["trainLast", "activation", "input", "classes"];
    private static readonly string[] s_training = ["learningRate", "learningRateDecay", "epochs", "batchSize", "proximal", "threads"];

    public static void Check(GraphIndex graph)
    {
        if (graph.Job is not { Model.HasOwnLoop: true, Root: SpecMapping root })
        {
            return;
        }

        foreach (var (at, fault) in OfSections(root).Concat(OfMethods(graph, root)).Concat(OfTraining(graph, root)))
        {
            graph.Problems.Add(at, fault);
        }
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfSections(SpecMapping root)
    {
        foreach (var key in KeysOf(root).Where(static key => s_ofRows.Contains(key.Text)))
        {
            yield return (key, $"{key.Text} {NeedsRows}; remove it");
        }

        foreach (var key in KeysOf(root).Where(static key => key.Text == "predict"))
        {
            yield return (key, $"predict {Unseen}; remove it");
        }

        foreach (var key in KeysOf(root["model"]).Where(static key => s_ofLayers.Contains(key.Text)))
        {
            yield return (
                key,
                $"model: {key.Text} {Unseen}; remove it{(key.Text == "trainLast" ? ", and name tensors under freeze" : "")}"
            );
        }
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfMethods(GraphIndex graph, SpecMapping root)
    {
        if (graph.Job.OptimizerSpec.Kind is OptimizerSpec.Scaffold or OptimizerSpec.FedDyn or OptimizerSpec.FedGft)
        {
            yield return (root["optimizer"] ?? root, $"optimizer: {graph.Job.OptimizerSpec.Kind} {NeedsGradients}; use fedavg or fedprox");
        }

        if (root["canoe"] is not null || graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange)))
        {
            yield return (root["canoe"] ?? root["model"] ?? root, $"canoe {NeedsGradients}; remove Canoe's sites, or use kind: onnx");
        }

        foreach (var channel in graph.Channels.Where(static channel => channel.SelectorSpec.Kind == SelectorSpec.Oort))
        {
            yield return (channel.Selector?.Node ?? channel.Name.Node, $"{channel}: selector: oort {NeedsRows}; use power-of-choice");
        }
    }

    private static IEnumerable<(SpecNode At, string Fault)> OfTraining(GraphIndex graph, SpecMapping root)
    {
        const string remedy = "set it in the loop, or pass it under model.settings";
        foreach (var key in KeysOf(root["training"]).Where(static key => IsUnseen(key.Text)))
        {
            yield return (key, $"training: {key.Text} {Unseen}; {remedy}");
        }

        foreach (var role in graph.Roles)
        {
            foreach (var key in role.Settings.Keys.Where(IsUnseen))
            {
                yield return (role.Name.Node, $"{role}: {key} {Unseen}; {remedy}");
            }
        }
    }

    private static bool IsUnseen(string key) => JobKeys.Training.Contains(key) && !s_training.Contains(key);

    /// <summary>The keys of a section that have a value.</summary>
    public static IEnumerable<SpecScalar> KeysOf(SpecNode? node) =>
        ((node as SpecMapping)?.Entries ?? [])
            .Where(static entry => entry.Value is not SpecScalar { IsNull: true })
            .Select(static entry => entry.Key);
}
