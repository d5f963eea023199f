using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the jobs that agents up to 3d9c7400 cannot read, or whose ONNX file they would train only in part.</summary>
internal static class WholeFiles
{
    /// <summary>An agent lists this under <c>supports</c> if it can run these jobs.</summary>
    public const string Support = "own-networks";

    /// <summary>True if the job has a key that older agents reject.</summary>
    public static bool HasNewerKeys(JobSpec job) =>
        job.Model?.TrainingMode is not null
        || job.Training.LearningRateDecay is not null
        || job.Graph.Roles.Any(role => job.TrainingOf(role.Name).LearningRateDecay is not null);

    /// <summary>The SHA-256 of the model file that was sent with a job; null if there is none.</summary>
    public static string? FileOf(DesiredJob wish) => PathOf(wish.Text) is { } path ? wish.Files?.GetValueOrDefault(path) : null;

    /// <summary>True if a new job learns every tensor of its ONNX file, and so needs agents with this support.</summary>
    /// <remarks>If the controller cannot read the file, the job learns it whole unless that would exclude an agent of the fleet.</remarks>
    public static bool AreLearned(Submission submission, FleetView fleet) =>
        PathOf(submission.Wish.Text) is not null
        && (submission.NeedsWholeFile ?? fleet.Agents.All(static agent => agent.Birth?.Supports.Contains(Support) != false));

    private static string? PathOf(JsonElement? text) =>
        text is { ValueKind: JsonValueKind.Object } job && JsonObject.Create(job)?["model"] is JsonObject model
            ? model["path"]?.ToString()
            : null;
}
