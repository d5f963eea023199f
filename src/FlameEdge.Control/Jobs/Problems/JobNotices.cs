using System.Globalization;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Repeating;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Finds the events of jobs that the webhook reports. The next run of a job removes their traces.</summary>
internal static class JobNotices
{
    private const string LabelsWarning = "the labels have changed";

    public static IEnumerable<JobNotice> Find(ControllerCore core)
    {
        foreach (var life in core.Lives.Values)
        {
            var record = life.Record;

            // A version that a later run has replaced during its trial is refused too, but is not the newest.
            // A version without a vote, or without a class, is reported as a problem.
            foreach (var result in record.Results)
            {
                if (
                    result is
                    { Versions: [{ State: VersionState.Refused, HasNoVote: false, Forgotten: null } version, ..], Refusal: { } why }
                )
                {
                    var run = string.Create(CultureInfo.InvariantCulture, $"{version.Serial} {version.Time?.ToUnixTimeSeconds()}");
                    var text = $"{version.NameIn(record.Job)} has not passed its trial: {why}";
                    yield return new(JobNotice.RefusedVersion, record.Job, result.Group, run, text);
                }
            }

            // The warning names the run's version.
            if (record.Outcome is null || life.IsCheckpointArriving || life.Progress.IsMakingModel)
            {
                continue;
            }

            var doubts = RunNotes.Doubts(record, isCompleted: record.Outcome == JobPhase.Completed);
            if (doubts.FirstOrDefault(static doubt => doubt.Contains(LabelsWarning, StringComparison.Ordinal)) is { } warning)
            {
                yield return new(
                    JobNotice.ChangedLabels,
                    record.Job,
                    null,
                    record.Generation,
                    RunNotes.WithVersion(warning, record) ?? warning
                );
            }
        }
    }
}
