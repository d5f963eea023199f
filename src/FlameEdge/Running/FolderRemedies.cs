using FlameEdge.Diagnostics;

namespace FlameEdge.Running;

/// <summary>The remedies for a folder that already has a run, worded for the caller's interface.</summary>
/// <param name="Resume">How to continue that run.</param>
/// <param name="Another">How to choose another folder.</param>
internal sealed record FolderRemedies(string Resume, string Another)
{
    /// <summary>The remedies as options of <c>run</c>.</summary>
    public static FolderRemedies OfCommands { get; } = new("continue it with --resume", "choose another folder with --out");

    /// <summary>The remedies as C#.</summary>
    public static FolderRemedies OfPrograms { get; } = new("set FlameEdgeJobOptions.Resume", "another FlameEdgeJobOptions.Folder");

    /// <summary>The refusal to resume the run in a folder with another job.</summary>
    /// <param name="reason">How the jobs differ; null if only their fingerprints show it.</param>
    public TopologyException OtherJob(string path, string? reason = null) =>
        new(
            $"the state in {path} belongs to another job or topology{(reason is null ? "" : $" ({reason})")}: "
                + $"resume with the job it was started with, or {Another}"
        );
}
