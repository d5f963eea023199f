using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Turns the ends of runs into versions, has their predictors built, and keeps their number within the bound.</summary>
internal sealed class LearnedModels(FleetView fleet, ModelOffers offers, IReadOnlyDictionary<string, JobLife> jobs)
{
    /// <summary>True if the controller builds the predictors that a review asks for.</summary>
    public bool CanMake { get; set; }

    /// <summary>Returns true while a version waits for its predictor, and so for its name.</summary>
    public bool Step(JobLife life, Moment now, Effects effects)
    {
        var record = life.Record;
        if (VersionChanges.AreDue(life) && (record.Outcome == JobPhase.Completed || HasCheckpoints(life, now)))
        {
            VersionChanges.Add(life, now.World);
        }

        var isMaking = false;
        foreach (var result in record.Results)
        {
            effects.HasWaste |= UnfinishedModels.RemoveReplaced(record, result);

            // A new version may turn out to be a known one, which then displaces none.
            if (Order(record, result, effects) && CanMake)
            {
                isMaking = true;
            }
            else if (result.HasGrown)
            {
                VersionBound.Apply(result, version => offers.IsPinned(record.Job, version));
                effects.HasWaste = true;
            }
        }

        return isMaking;
    }

    /// <summary>Records the result of building a predictor.</summary>
    public void Made(ModelOrder order, MadeModel made)
    {
        if (jobs.GetValueOrDefault(order.Job)?.Record is not { } record)
        {
            return;
        }

        if (made.Score is { } score && record.Results is [var first, ..] && first.Run.Versioned == order.Checkpoint)
        {
            FillScore(record, score);
        }

        foreach (var result in record.Results)
        {
            if (result.Versions.Find(version => !version.IsMade && version.Source?.Checkpoint == order.Checkpoint) is { } version)
            {
                VersionChanges.Made(record, result, version, made);
            }
        }
    }

    // The aggregator's reports do not count before its agent's first state. A short job can end earlier, and only its checkpoint tells.
    private static void FillScore(JobRecord record, ModelScore score)
    {
        if (record is { Accuracy: null, Numbers: null, Loss: null })
        {
            record.Accuracy = score.Accuracy;
            record.Numbers = score.Numbers;
            record.Loss = score.Loss;
            record.EvaluationRows = score.Rows;
            record.Coverage = score.Coverage;
        }
    }

    private bool HasCheckpoints(JobLife life, Moment now) =>
        !life.IsCheckpointArriving && life.Ending.IsQuiet(fleet, now) && !life.LastCheckpoints.AreAwaited(fleet, now);

    // The newest comes first, so that a monitor does not begin with an older one.
    private bool Order(JobRecord record, ResultRecord result, Effects effects)
    {
        var due = result.Versions.Find(version =>
            version is { IsMade: false, Source.Document: not null } && (!version.IsPutOff || record.IsUsedLive)
        );
        if (due?.Source is { Document: { } document } source)
        {
            var earlier = due is { IsChecked: false, IsUsable: true } ? result.AcceptedBefore(due) : null;
            due.AwaitsCheck = CanMake && earlier?.Source is not null;
            var compared = earlier?.Source is { } before ? new EarlierVersion(before.Checkpoint, earlier.IsChecked) : null;
            effects.Models.Add(new(record.Job, document, source.Checkpoint, record.IsUsedLive, compared));
        }

        return due is not null;
    }
}

/// <summary>A request to build a model file.</summary>
/// <param name="Job">The job that learned the model.</param>
/// <param name="Document">SHA-256 of the job's document.</param>
/// <param name="Checkpoint">SHA-256 of the snapshot that holds what it learned.</param>
/// <param name="IsForMonitor">False if the file would only give the version its name.</param>
/// <param name="Earlier">The version whose classes the model must have learned too; null for none.</param>
internal sealed record ModelOrder(string Job, string Document, string Checkpoint, bool IsForMonitor, EarlierVersion? Earlier = null);

/// <summary>The version that a new one would replace.</summary>
/// <param name="Checkpoint">SHA-256 of its snapshot.</param>
/// <param name="IsChecked">See <see cref="StoredVersion.IsChecked"/>.</param>
internal sealed record EarlierVersion(string Checkpoint, bool IsChecked);
