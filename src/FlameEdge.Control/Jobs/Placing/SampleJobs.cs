using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the jobs with raw samples, pictures, sound or further tasks, which agents up to 3d9c7400 cannot read.</summary>
internal static class SampleJobs
{
    /// <summary>An agent lists this under <c>supports</c> if it can run these jobs.</summary>
    public const string Support = "samples";

    /// <summary>True if the job's text has a value that older agents reject.</summary>
    public static bool Has(JobSpec job) =>
        job.Training.Predicts is PredictionKind.Input or PredictionKind.Classes
        || job.Model?.Kind == "cnn"
        || job.Datasets.Values.Any(static dataset =>
            dataset.Source is { HasSamples: true } or { Window.IsRaw: true } or { Labels.Count: > LabelSpec.FewCount }
        );
}
