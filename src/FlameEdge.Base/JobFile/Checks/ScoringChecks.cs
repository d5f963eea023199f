using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks a job with <c>rounds.count: 0</c>, which only scores a model file. Settings of training have no effect on it.</summary>
internal static class ScoringChecks
{
    private const string OnlyScores = "rounds: count 0 only scores a model file";

    public static void Check(GraphIndex graph)
    {
        if (graph.Job is not { Rounds.Count: 0, Root: SpecMapping root })
        {
            return;
        }

        foreach (var (at, fault) in OfSections(graph.Job, root).Concat(OfRoles(graph)))
        {
            graph.Problems.Add(at ?? root, $"{OnlyScores}, {fault}");
        }
    }

    /// <summary>Marks the model of such a job, so that engines open it without training.</summary>
    public static ModelSpec? Mark(ModelSpec? model, JobDraft job) =>
        model is null || job.Rounds.Count > 0
            ? model
            : model with
            {
                IsOnlyScored = true,
                HasLabelScale = job
                    .Datasets.Values.SelectMany(static dataset => dataset.Source?.Numbers ?? [])
                    .Any(static label => label.Mean is not null),
            };

    private static IEnumerable<(SpecNode? At, string Fault)> OfSections(JobDraft job, SpecMapping root)
    {
        if (job.Model is not { Kind: "onnx" })
        {
            yield return (
                (root["rounds"] as SpecMapping)?["count"],
                "but the job names no ONNX file; write model: { kind: onnx, path: FILE }, use --model FILE, or raise count"
            );
        }

        if (job.Model is { RenewsLastLayer: true } renewed)
        {
            var key = renewed.LastLayer is null ? "newLastLayer" : "lastLayer";
            yield return (root["model"], $"so a new last layer would stay random; remove {key}, or raise count");
        }

        if (
            (
                job.Privacy is not null ? "privacy"
                : job.SecureAggregation is not null ? "secureAggregation"
                : null
            ) is
            { } secret
        )
        {
            yield return (root[secret], $"but gateways send no scores with {secret}; remove {secret} if they may send their counts");
        }

        if (job.Personal is not null)
        {
            yield return (root["personal"], "so no gateway learns a model of its own; remove personal, or raise count");
        }
    }

    private static IEnumerable<(SpecNode? At, string Fault)> OfRoles(GraphIndex graph)
    {
        var replicated = ReplicaChecks.Shared(graph).Select(static shared => shared.Role).ToList();
        foreach (var role in graph.Roles)
        {
            var program = role.Program?.Value ?? Programs.ThatFits(new(role.Name.Value), graph.TagsOf(role));
            if (program is not (Programs.Trainer or Programs.Aggregator or Programs.MiddleAggregator))
            {
                yield return (role.Name.Node, $"which the program '{program}' of {role} cannot do; use trainers below plain aggregators");
            }
            else if (replicated.Contains(role))
            {
                yield return (role.Name.Node, $"and the replicas of {role} would count rows twice; give each group one aggregator");
            }
        }
    }
}
