using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Decides when a job is a problem, and when that ends.</summary>
internal static class JobProblems
{
    /// <summary>The words for the usual end of a repeating job's problem.</summary>
    public const string Recovery = "a run has ended without a fault";

    // This leaves room for the remedy in a line of a notification.
    private const int LongestReason = 250;

    /// <summary>The jobs whose last run has failed or was refused, unless an operator has stopped them since.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core) =>
        from life in core.Lives.Values
        where HasFailed(life) && !IsGivenUp(life)
        select new FleetProblem
        {
            Kind = ProblemKinds.FailedJob,
            Job = life.Record.Job,
            Text = TextOf(life),
            Since = life.Record.OverSince,
        };

    /// <summary>Why a job is no problem any more; null while it is one.</summary>
    /// <remarks>A repeating job starts again by itself, so only the end of its next run shows whether the fault is gone.</remarks>
    public static string? EndingOf(ControllerCore core, string job) =>
        core.Lives.GetValueOrDefault(job) switch
        {
            null or { Record.Wish: DesiredState.Delete } => "the job is deleted",
            { Record.Wish: DesiredState.Stop } => "the job is stopped",
            var life when HasFailed(life) => null,
            { IsOver: true } => Recovery,
            { FleetSettings.Repeat: null } => "the job runs again",
            _ => null,
        };

    private static bool IsGivenUp(JobLife life) => life.Record.Wish is DesiredState.Stop or DesiredState.Delete;

    // A repeating job whose deadline passes before it has learned leaves no model either.
    private static bool HasFailed(JobLife life) =>
        life.Record.Outcome is JobPhase.Failed or JobPhase.Refused
        || (life.Record is { Outcome: JobPhase.Stopped, HasLearned: false } && life.FleetSettings.Repeat is not null);

    private static string TextOf(JobLife life)
    {
        var record = life.Record;
        var what = life.FleetSettings.Repeat is null ? "the job" : "its last run";
        var outcome = record.Outcome switch
        {
            JobPhase.Refused => "was refused",
            JobPhase.Stopped => "has learned nothing",
            _ => "has failed",
        };
        var reason = RetainedForm.Cut(record.Reason, LongestReason)?.TrimEnd('.') ?? "no reason was reported";
        var remedy = record.Outcome is JobPhase.Failed ? $"go on with 'flame-edge job resume {record.Job}'" : "submit it again";
        return $"{what} {outcome}: {reason}. See 'flame-edge job show {record.Job}', and {remedy}. "
            + $"To give it up, run 'flame-edge job stop {record.Job}'";
    }
}
