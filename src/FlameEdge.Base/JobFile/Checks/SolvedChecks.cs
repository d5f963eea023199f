using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects settings that do not work with a last layer that is solved from sums, beyond those that the traits exclude.</summary>
internal static class SolvedChecks
{
    private const string Solved = $"model: {{ lastLayer: {LastLayers.Solved} }}";
    private const string Scaled = $"lastLayer: {LastLayers.Scaled}";

    // A rounded sum of products would give no covariance.
    private const Traits Needs = Traits.CommonRounds | Traits.SharedTensors | Traits.SameRows | Traits.AllValues | Traits.UncodedUpdates;

    private static readonly string[] s_training = ["runtime", "threads"];
    private static readonly string[] s_ofSteps = ["freeze", "trainLast", "trainingMode"];
    private static readonly string[] s_sections = ["optimizer", "personal", "secureAggregation", "canoe"];

    /// <summary>The traits that a solved layer needs and breaks.</summary>
    public static FeatureTraits TraitsAt(SpecNode model, PredictionKind predicts) =>
        new(Solved, model, Needs, Traits.SilentClients | Traits.PlainUpdates) { Alternative = AlternativeFor(predicts) };

    public static void Check(GraphIndex graph)
    {
        if (graph.Job is not { Model.IsSolved: true, Root: SpecMapping root } job)
        {
            return;
        }

        foreach (var (at, what) in Surplus(graph, root).Concat(OfGraph(graph, root)))
        {
            graph.Problems.Add(at, $"{Solved} does not work with {what}; remove that, or use {AlternativeFor(job.Training.Predicts)}");
        }

        if (LastLayers.RoundsOf(job.Training.Predicts) is var needed && job.Rounds.Count != needed && job.Rounds.Count > 0)
        {
            graph.Problems.Add(
                (root["rounds"] as SpecMapping)?["count"] ?? root,
                $"rounds: {Solved} is complete after round {needed}; remove count, or use {AlternativeFor(job.Training.Predicts)}"
            );
        }
    }

    private static string AlternativeFor(PredictionKind predicts) => predicts == PredictionKind.Input ? "an autoencoder" : Scaled;

    private static IEnumerable<(SpecNode At, string What)> Surplus(GraphIndex graph, SpecMapping root)
    {
        IEnumerable<(SpecNode, string)> KeysOf(string section, Func<string, bool> isSurplus) =>
            from entry in (root[section] as SpecMapping)?.Entries ?? []
            where isSurplus(entry.Key.Text)
            select ((SpecNode)entry.Key, $"{section}.{entry.Key.Text}");

        return
        [
            .. root.Entries.Where(static entry => s_sections.Contains(entry.Key.Text)).Select(static entry => (entry.Key, entry.Key.Text)),
            .. KeysOf("model", s_ofSteps.Contains),
            .. KeysOf("training", IsOfSteps),
            .. KeysOf("rounds", static key => key == EarlyStopKey.Name),
            .. graph.Roles.SelectMany(static role =>
                role.Settings.Keys.Where(IsOfSteps).Select(key => (role.Name.Node, $"{key} in {role}"))
            ),
        ];
    }

    private static IEnumerable<(SpecNode At, string What)> OfGraph(GraphIndex graph, SpecMapping root)
    {
        if (graph.Job.Training.Predicts is PredictionKind.Number or PredictionKind.Classes)
        {
            yield return (root["predict"] ?? root, graph.Job.Training.PredictKey);
        }

        if (root["canoe"] is null && graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange)))
        {
            yield return (root["model"] ?? root, "Canoe's sites");
        }

        foreach (var channel in graph.Channels.Where(static channel => channel.DownCodec != CodecSpec.Plain))
        {
            yield return (channel.Name.Node, $"the codec '{channel.DownCodec}' of {channel}");
        }
    }

    private static bool IsOfSteps(string key) => JobKeys.Training.Contains(key) && !s_training.Contains(key);
}
