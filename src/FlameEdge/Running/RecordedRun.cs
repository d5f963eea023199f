using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>Reads the result that <c>--replay</c> names, and decides whether the replay must give the same bits.</summary>
internal static class RecordedRun
{
    /// <param name="runtime">Describes this run's runtime, which loads it.</param>
    /// <param name="output">Gets a line if the models are not compared, or if only some rounds are repeated.</param>
    /// <exception cref="TopologyException">The result is not one of this job.</exception>
    /// <exception cref="DatasetException">The file is missing or is no result.</exception>
    public static ReplayScript Read(string path, JobPlan plan, RoleCatalog roles, Func<string> runtime, TextWriter output)
    {
        if (plan.Servers.Count > 1)
        {
            throw new TopologyException(
                $"--replay {path}: the job is {plan.Servers.Count} experiments side by side, but a result belongs to one: leave --replay out"
            );
        }

        var result = JobResult.Read(path);
        if (result.Job != plan.Job.Name.Value)
        {
            throw new TopologyException(
                $"--replay {path} is a result of the job '{result.Job}', not of '{plan.Job.Name}': give a result of the same job"
            );
        }

        if (plan.Job.Rounds.Count < result.Rounds.Count)
        {
            output.WriteLine($"--replay {path}: rounds.count repeats only {plan.Job.Rounds.Count} of its {result.Rounds.Count} rounds");
        }

        if (WhyBitsMayDiffer(result, plan.Job, roles, runtime()) is not { } why)
        {
            return new(result) { Remedy = RemedyOf(path) };
        }

        output.WriteLine($"--replay {path}: {why}: the same workers are counted, but the model's bits may differ and are not compared");
        return new(result);
    }

    private static string? WhyBitsMayDiffer(JobResult result, JobSpec job, RoleCatalog roles, string runtime) =>
        result.Runtime != runtime ? $"it was made by {result.Runtime}, this is {runtime}"
        : job.Privacy is not null ? "privacy draws new noise in each run"
        : HasOwnCode(job, roles) ? "your own code takes part in learning"
        : null;

    private static bool HasOwnCode(JobSpec job, RoleCatalog roles) =>
        job.Model is { Method.RunsUserCode: true } or { NeedsModule: true }
        || job.Graph.Roles.Any(role =>
            roles.IsOwn(role.Program)
            || job.OwnKindsOf(role).Any()
            || (job.TrainingOf(role.Name).Runtime is { } name && !BuiltInKinds.Of(BuiltInKinds.Runtime).Contains(name))
        );

    // Earlier releases have not saved the job.
    private static string RemedyOf(string path) =>
        SavedJob.LatestIn(Path.GetDirectoryName(path) ?? string.Empty) is { } saved
            ? $"Replay with the job that it has saved, {saved}, on the same data and with another --out"
            : "Replay with its job file, its --set options and its data, and with another --out";
}
