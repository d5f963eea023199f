using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Rejects settings that do not work in a job that learns measured values, its input, or several classes.</summary>
internal static class NumberChecks
{
    private static readonly string[] s_byClass = ["shards", "dirichlet"];

    public static void Check(GraphIndex graph)
    {
        var job = graph.Job;
        if (!job.Training.PredictsNumbers)
        {
            return;
        }

        var root = (SpecMapping)job.Root; // A job with the key 'predict' is a mapping.
        foreach (var (key, problem) in Problems(graph))
        {
            graph.Problems.Add(root[key] ?? root["predict"] ?? root, $"{job.Training.PredictKey}: {problem}");
        }

        // One entry may create datasets for many devices, so equal problems are reported once.
        foreach (
            var group in job
                .Datasets.Values.GroupBy(dataset => ProblemOf(dataset, job), StringComparer.Ordinal)
                .Where(static group => group.Key is not null)
        )
        {
            var datasets = ShortList.Quoted(group.Select(static dataset => dataset.Id.Value), most: 1);
            graph.Problems.Add(root["datasets"] ?? root, $"{job.Training.PredictKey}: dataset {datasets}: {group.Key}");
        }
    }

    private static IEnumerable<(string Key, string Problem)> Problems(GraphIndex graph)
    {
        var job = graph.Job;
        if (ProblemOf(job.Training) is { } ofJob)
        {
            yield return ("training", ofJob);
        }

        foreach (var role in graph.Roles.Where(static role => role.Settings.ContainsKey("loss")))
        {
            if (ProblemOf(TrainingReader.Above(job.Training, role.Settings)) is { } ofRole)
            {
                yield return ("topology", $"{role}: {ofRole}");
            }
        }

        if (job.Model is { IsTrees: true } && job.Training.Predicts != PredictionKind.Number)
        {
            yield return ("model", "trees learn one class or measured values; use a network, such as model: { kind: mlp, hidden: [32] }");
        }

        if (job.Model?.Classes is not null)
        {
            yield return ("model", "the model has one output for each label; remove classes");
        }

        if (((SpecMapping)job.Root)["canoe"] is not null || graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange)))
        {
            yield return ("canoe", "Canoe learns a value by its regions; remove 'predict' and describe the value under canoe.value");
        }
    }

    private static string? ProblemOf(TrainingSpec training) =>
        (training.Predicts, training.Loss) switch
        {
            _ when training.OwnLoss is not null => null,
            (PredictionKind.Classes, LossKind.BinaryCrossEntropy) => null,
            (PredictionKind.Classes, _) => "its loss is binary-cross-entropy; remove loss",
            (_, LossKind.CrossEntropy or LossKind.BinaryCrossEntropy) =>
                "the cross-entropies are losses of classes; use loss: huber or mean-squared",
            _ => null,
        };

    private static string? ProblemOf(DatasetSpec dataset, JobDraft job) =>
        dataset switch
        {
            {
                PredictsNumbers: true,
                Source: { Format: "idx" or "vibration" or SampleFormats.Pictures or SampleFormats.Sound } or { Own: not null }
            } => $"files of format {dataset.Source.Format} have classes only; use csv",
            { Source.LearnsChange: true } when job.Training.Predicts != PredictionKind.Number => "only a number has a change; remove learn",
            { Source.LearnsChange: true } when job.Model is { Kind: "torch" } or { HasOwnLoop: true } =>
                $"a model of kind {job.Model.Kind} has no predictor that adds the present value; remove learn and history",
            { Part.Kind: var kind } when s_byClass.Contains(kind) => $"partition '{kind}' cuts by classes; use blocks or iid",
            { Source: { Ahead: null } source }
                when source.Features.FirstOrDefault(feature =>
                    feature.Kind == "value" && source.Numbers.Any(label => label.Column == feature.Column)
                )
                    is { } leaked => $"the label '{leaked.Column}' is a feature of the same row, which gives away the answer; "
                + "remove it from 'features', or learn a later value with 'ahead'",
            { Source: { } source }
                when (job.Privacy is not null || job.SecureAggregation is not null)
                    && job.Evaluation is null
                    && source.Numbers.FirstOrDefault(label => label.Mean is null) is { } open =>
                $"{(job.Privacy is null ? "secureAggregation" : "privacy")} keeps the gateways' sums secret: "
                    + $"give 'mean' and 'deviation' of the label '{open.Column}', or name a dataset as 'evaluation'",
            _ => null,
        };
}
