using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Models.Loops;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>Reads a job's description, rounds, versions and models from the controller.</summary>
internal static class JobResults
{
    /// <summary>Fetches the content of the <c>predictor.onnx</c> of a version, or else of the job's first result.</summary>
    /// <returns>The content, and the version's name. The checkpoint of an unfinished run has no name.</returns>
    /// <exception cref="DatasetException">The controller has no such model.</exception>
    /// <exception cref="ModelMismatchException">No such file can be made. The message gives the reason.</exception>
    public static async Task<(ReadOnlyMemory<byte> Content, string? Version)> FetchPredictorAsync(StoredJobContent job, string? version)
    {
        var model = (await job.ModelsAsync(version))[0];
        var content = model.Predictor is { } file
            ? await job.FetchAsync(file)
            : await LearnedModel.PredictorAsync(
                await job.DocumentAsync(model.Document),
                await job.SnapshotAsync(model.Checkpoint),
                job.FetchAsync
            );
        return (content, model.Version);
    }

    /// <summary>Fetches the content of its <c>model.safetensors</c>.</summary>
    /// <inheritdoc cref="FetchPredictorAsync" path="/exception"/>
    public static async Task<byte[]> FetchWeightsAsync(StoredJobContent job, string? version)
    {
        var model = (await job.ModelsAsync(version))[0];
        var learned = await LearnedModel.OfAsync(
            await job.DocumentAsync(model.Document),
            await job.SnapshotAsync(model.Checkpoint),
            job.FetchAsync
        );
        return learned.Weights
            ?? throw new ModelMismatchException(
                $"the model of '{job.Summary.Job}' is not of kind: own or torch, so it has no {OwnModel.ResultFile}"
            );
    }

    /// <summary>Fetches the records of the job's rounds.</summary>
    /// <exception cref="DatasetException">The controller has no checkpoint of the job.</exception>
    public static async Task<IReadOnlyList<RoundResult>> ReadRoundsAsync(StoredJobContent job) =>
        RunSnapshot.RoundsOf(await job.SnapshotAsync(job.Summary.RunCheckpoint ?? job.Summary.Checkpoint));

    /// <summary>Fetches the job with the placement of its workers. This needs no checkpoint.</summary>
    /// <exception cref="DatasetException">The controller has not stored the description yet.</exception>
    public static async Task<JobPlan> ReadPlanAsync(StoredJobContent job) =>
        await job.DocumentAsync(job.Summary.Document) is { } document && PatternFilling.Example(document.Text) is { } spec
            ? new JobPlan(spec, [.. document.Workers.Select(static worker => worker.ToPlan())])
            : throw new DatasetException(
                $"the controller has no description of '{job.Summary.Job}' yet: it writes one when agents get their work"
            );

    /// <summary>Fetches the versions of all results.</summary>
    public static async Task<IReadOnlyList<JobVersion>> ReadVersionsAsync(StoredJobContent job) =>
        [.. (await job.ResultsAsync()).SelectMany(static result => result.Versions)];

    /// <summary>The versions in a status; null if not all have fitted into it.</summary>
    public static IReadOnlyList<JobVersion>? VersionsIn(JobStatus status) =>
        status.VersionCount > (status.Versions?.Count ?? 0) ? null : status.Versions ?? [];
}
