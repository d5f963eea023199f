using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;

namespace FlameEdge.CurrentModels;

/// <summary>The version of a job that a service should use.</summary>
/// <param name="Name">The name to fetch; null if there is none.</param>
/// <param name="WhyNone">Why there is none.</param>
/// <param name="TakenBack">The versions that must not be used.</param>
internal sealed record VersionChoice(string? Name, string WhyNone, IReadOnlyList<string> TakenBack)
{
    /// <summary>A text that changes when the choice may have changed. A round of the job does not change it.</summary>
    public static string KeyOf(JobStatus status) =>
        string.Join(' ', status.Versions?.Select(static version => $"{version.Name}={version.State}") ?? [])
        + (IsListed(status) ? string.Empty : $" {status.VersionCount} {status.Generation} {status.State} {status.Request}");

    /// <summary>Chooses from a job's status, and asks the controller if the status does not tell.</summary>
    /// <param name="group">The group whose version is wanted; null for a job with one model.</param>
    public static async Task<VersionChoice> OfAsync(
        JobStatus status,
        string? group,
        IJobVersions fleet,
        CancellationToken cancellationToken
    )
    {
        var versions = JobResults.VersionsIn(status);
        if (versions is [])
        {
            return new(null, NotCompleted(status), []);
        }

        // A result that a former graph has left keeps its current version, but gives no model.
        if (versions is null || versions.Count(IsCurrent) > 1)
        {
            var results = await fleet.ListAsync(cancellationToken);
            versions = [.. results.SelectMany(static result => result.Versions.Where(version => result.HasModel || !IsCurrent(version)))];
        }

        string[] takenBack = [.. versions.Where(static one => one.State is VersionState.Withdrawn or VersionState.Refused).Select(NameOf)];
        var current = versions.Where(IsCurrent).ToList();
        var groups = string.Join(", ", current.Select(static version => version.Group).OfType<string>());
        var newest = versions is [var first, ..] ? first.State : VersionState.Unfinished;
        return current.FindAll(version => group is null || version.Group == group) switch
        {
            [var only] => new(only.Name, string.Empty, takenBack),
            [] when current.Count == 0 => new(null, $"the job has no current version; its newest is {Lower(newest)}", takenBack),
            [] when groups.Length == 0 => new(null, $"the job has no groups; remove CurrentModelOptions.Group '{group}'", takenBack),
            _ => new(null, $"the job has a model for each of the groups {groups}; set CurrentModelOptions.Group to one of them", takenBack),
        };
    }

    private static bool IsListed(JobStatus status) => JobResults.VersionsIn(status) is { Count: > 0 };

    private static bool IsCurrent(JobVersion version) => version.State == VersionState.Current;

    private static string NameOf(JobVersion version) => version.Name;

    private static string NotCompleted(JobStatus status) =>
        (
            status.State == JobPhase.Completed
                ? "the job has completed without a shared model"
                : $"no run has completed, and the job is {Lower(status.State)}"
        ) + (status.Reason is { } reason ? $": {reason.TrimEnd('.')}" : string.Empty);

    private static string Lower(Enum state) => state.ToString().ToLowerInvariant();
}
