using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Keeps the models of stopped and failed runs. They are the first entries in a result's list of versions.</summary>
internal static class UnfinishedModels
{
    // Each revert goes back by one of them.
    private const int MaxStopped = 3;

    /// <summary>Lists the model of a run that the next run replaces, if it is neither a version nor taken back.</summary>
    public static void Keep(JobRecord former, ResultRecord result)
    {
        RemoveReplaced(former, result);
        if (result.Unfinished(former) is not { } last)
        {
            return;
        }

        // A run may have failed because its model has diverged.
        var kept = new StoredVersion
        {
            State = VersionState.Unfinished,
            MayContinue = former.Outcome == JobPhase.Stopped && !result.Run.HasWithdrawnStart,
            Serial = former.Serial,
            Time = former.OverSince,
            Score = result.Run.Score,
            Source = VersionSource.Of(former, last.Hash),
            IsMade = true,
        };
        result.Versions.Insert(0, kept);
        result.Versions = [.. result.Versions.Except(result.Versions.Where(static version => version.MayContinue).Skip(MaxStopped))];
    }

    /// <summary>Only a version replaces a stopped run's model. Any later model replaces the others. Returns true if one is gone.</summary>
    public static bool RemoveReplaced(JobRecord record, ResultRecord result)
    {
        var hasVersion = result.Run.Versioned is not null;
        return (hasVersion || result.Unfinished(record) is not null)
            && result.Versions.RemoveAll(version => version.State == VersionState.Unfinished && (hasVersion || !version.MayContinue)) > 0;
    }

    /// <summary>The models of stopped runs that are newer than every version in use, by run and the newest first.</summary>
    public static IEnumerable<IGrouping<int, StoredVersion>> Stopped(JobRecord record)
    {
        var inUse = record.Results.Max(static result => result.Newest?.Serial);
        return record
            .Results.SelectMany(static result => result.Versions)
            .Where(version => version.MayContinue && !(version.Serial < inUse))
            .GroupBy(static version => version.Serial)
            .OrderByDescending(static run => run.Key);
    }
}
