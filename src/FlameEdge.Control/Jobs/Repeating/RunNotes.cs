using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>What a job's status says about its runs, and about the model that the present one started from.</summary>
internal static class RunNotes
{
    // A smaller change is the usual drift of a month.
    private const double LeastFall = 0.15;
    private const double LeastErrorFactor = 2;
    private const int MinRows = 30;

    public static JobStatus AddTo(JobStatus status, JobLife life)
    {
        var record = life.Record;
        var measured = record.Results.FirstOrDefault()?.Run.FormerScore;
        var former = measured ?? record.Start?.Score;
        return status with
        {
            Run = life.FleetSettings.Repeat is null ? null : record.Run,
            NextRun = NextRun.TimeOf(life),
            FormerAccuracy = former?.Accuracy,
            FormerNumbers = former?.Numbers,
            FormerCoverage = former?.Coverage,
            IsFormerOfOtherRows = measured is null && former is not null ? true : null,
        };
    }

    /// <summary>Warnings about the start of the run.</summary>
    public static IEnumerable<string> Doubts(JobRecord record, bool isCompleted = true)
    {
        // A revert before the end would withdraw the good version.
        var advice = isCompleted ? AdviceFor(record.Job) : "";
        if (record.StartNote is { } note)
        {
            yield return note;
        }

        if (record is not { Start: { } start, Results: [var result, ..] })
        {
            yield break;
        }

        if (
            result.Run.HasWithdrawnStart
            || result.Versions.Exists(version => version.State == VersionState.Withdrawn && version.Source?.Checkpoint == start.Checkpoint)
        )
        {
            yield return $"this run started from {start.Name}, which was withdrawn{advice}";
        }
        else if (start.Score is { } then && result.Run.FormerScore is { } now && Fall(then, now, record.EvaluationRows) is { } fall)
        {
            yield return $"{start.Name} had {fall} on this run's rows, so the machines or the labels have changed{advice}";
        }
    }

    /// <summary>Removes the advice to revert from the job's reason, because following it twice would withdraw a good version.</summary>
    public static void NoteRevert(JobRecord record) =>
        record.Reason = record.Reason?.Replace(AdviceFor(record.Job), "", StringComparison.Ordinal);

    /// <summary>Makes the advice to revert name the run's version, and removes it once that is refused or withdrawn.</summary>
    public static string? WithVersion(string? text, JobRecord record)
    {
        var own = record.Results.SelectMany(static result => result.Versions).Where(version => version.Serial == record.Serial).ToList();
        var advice = own switch
        {
            [_, ..] when !own.Exists(static version => version.IsUsable) => "",
            [var only] => AdviceFor(only.NameIn(record.Job)),
            _ => AdviceFor(record.Job),
        };
        return text?.Replace(AdviceFor(record.Job), advice, StringComparison.Ordinal);
    }

    private static string AdviceFor(string name) => $": if the new model is bad, run 'flame-edge job revert {name}'";

    // A model learns wrong labels as well as right ones. Only the old model shows that they contradict the earlier ones.
    private static string? Fall(ModelScore then, ModelScore now, int? rows)
    {
        if (rows is not { } count || count < MinRows)
        {
            return null;
        }

        if (then.Accuracy is { } before && now.Accuracy is { } after)
        {
            var chance = 3 * Math.Sqrt((before * (1 - before) / (then.Rows ?? count)) + (after * (1 - after) / count));
            return before - after > Math.Max(LeastFall, chance) ? $"accuracy {before:0.00}, and has {after:0.00}" : null;
        }

        return (then.Numbers ?? [])
            .Join(now.Numbers ?? [], static one => one.Label, static one => one.Label, static (old, present) => (old, present))
            .Where(static pair => pair.present.Mae > (LeastErrorFactor * pair.old.Mae) + (pair.old.Class is null ? 0 : LeastFall))
            .Select(static pair => $"{pair.old}, and has {pair.present.Error}")
            .FirstOrDefault();
    }
}
