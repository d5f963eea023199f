using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Adds the versions that runs leave, and takes them back.</summary>
internal static class VersionChanges
{
    /// <summary>Why the newest model is not in use after a revert.</summary>
    public const string TakenBack = "an operator has taken it back";

    /// <summary>True if the run has ended with a model that is no version yet.</summary>
    public static bool AreDue(JobLife life) =>
        LeavesVersions(life) && life.Results.All.Any(one => DueOf(life.Record, one.Result) is not null);

    /// <summary>Makes a version of each result's last checkpoint.</summary>
    public static void Add(JobLife life, DateTimeOffset now)
    {
        var record = life.Record;
        life.Results.NoteAgents();
        foreach (var (result, _) in life.Results.All)
        {
            if (DueOf(record, result) is not { } last)
            {
                continue;
            }

            var lacksVote = result.WithoutVote is not null;

            // With no other version, the one on trial is the model that monitors already use.
            if (result is { OnTrial: { } replaced, Current: not null })
            {
                Drop(record, replaced);
            }

            result.OnTrial?.Become(VersionState.Accepted);
            var isTried = life.FleetSettings is { Repeat: not null } or { Canary: not null };
            var version = new StoredVersion
            {
                State = isTried ? VersionState.Trial : VersionState.Accepted,
                Trial = isTried ? new() { Since = now } : null,
                HasNoVote = isTried && lacksVote,
                Serial = record.Serial,
                Time = record.OverSince,
                Score = result.Run.Score,
                Source = VersionSource.Of(record, last.Hash),
            };
            result.Versions.Insert(0, version);
            result.Run.Versioned = last.Hash;
            result.Refusal = null;
            result.HasGrown = true;
        }
    }

    /// <summary>Refuses a version whose trial is not decided. Monitors leave it, but a later run may learn the same model.</summary>
    public static void Drop(JobRecord record, StoredVersion version)
    {
        version.Become(VersionState.Refused);
        record.Drop(version.Predictor);
    }

    /// <summary>Takes a version back, with the checkpoint of its run.</summary>
    public static void Withdraw(JobRecord record, ResultRecord result, StoredVersion version, string why)
    {
        var isNewest = result.Versions.Find(static one => one.State != VersionState.Unfinished) == version;
        result.Reject(version, VersionState.Withdrawn, isNewest ? why : null);
        result.Run.IsPassedOver |= version.Source is { } source && source.Checkpoint == result.Run.Versioned;
        Withdrawals.Note(record, version.Serial);
    }

    /// <summary>Accepts a version that is on trial, whose trial has ended without a vote, or that has not learned a class.</summary>
    public static void Accept(JobRecord record, ResultRecord result, StoredVersion version)
    {
        Restore(record, version);
        result.GiveUp(version.Forgotten ?? []);
        version.Become(VersionState.Accepted);
        result.Versions.ForEach(static one => one.HasNoVote = false);
        result.Refusal = null;
    }

    /// <summary>Records a version's predictor. The list has each model once, because the predictor gives it its name.</summary>
    public static void Made(JobRecord record, ResultRecord result, StoredVersion version, MadeModel made)
    {
        var same = made.Predictor is null ? null : result.Versions.Find(known => known.Predictor == made.Predictor);
        var isGiven = version.Source?.IsGiven == true;
        var wasWithdrawn = same?.State == VersionState.Withdrawn;
        version.IsRestored = same?.IsRestored == true;
        version.IsMade = !made.IsPutOff;
        version.IsPutOff = made.IsPutOff;
        version.Predictor = made.Predictor;

        // The gateways may have scored the file on rows that it has learned.
        var firstScore = isGiven && made.KnowsHeldOut ? same?.Score : null;
        version.Score = firstScore ?? made.Score ?? version.Score;
        version.Bytes = made.Bytes;
        result.HasGrown = true;
        Check(record, result, version, made.Lost);
        if (same is not null && !Replaces(result, version, same))
        {
            return;
        }

        if (version.State == VersionState.Withdrawn)
        {
            result.Reject(version, version.State, why: null);
        }
        else if (made.Predictor is { } model && version.IsUsable && result.Left.Contains(model))
        {
            // An operator who submits the file itself wants it back.
            if (isGiven || !(wasWithdrawn || HasOther(result, version)))
            {
                version.IsRestored = result.Left.Remove(model);
            }
            else
            {
                result.Reject(version, VersionState.Withdrawn, "it was withdrawn before");
                Withdrawals.Note(record, version.Serial);
            }
        }

        if (version.IsUsable)
        {
            Restore(record, version);
        }
    }

    /// <summary>
    /// Goes back one step: it passes over an unfinished run, or else ends a trial, or else withdraws the current version if an older
    /// one exists.
    /// </summary>
    /// <returns>The names of the withdrawn versions; null if there is nothing to go back to.</returns>
    public static List<string>? Revert(JobLife life)
    {
        var record = life.Record;
        var results = record.Results.FindAll(result => result.Newest is not null || result.IsReplacedIn(record) || HasOnlyUnfinished(life));
        var unfinished = results.Max(result => UnfinishedEnd(life, result));

        // A group that has missed the last run keeps its version.
        var inUse = results.FindAll(result => unfinished is null && !result.IsReplacedIn(record) && HasOlder(record, result));
        var serial = inUse.Max(static result => result.Newest?.Serial);
        var hasChanged = false;
        List<string> withdrawn = [];
        foreach (var result in results)
        {
            var isWithdrawn = inUse.Contains(result) && result.Newest?.Serial == serial;
            if (isWithdrawn && result.Newest is { } newest)
            {
                result.Reject(newest, VersionState.Withdrawn, TakenBack);
                withdrawn.Add(newest.NameIn(record.Job));
            }

            var removed = result.Versions.RemoveAll(version => version.State == VersionState.Unfinished && !(version.Serial < unfinished));
            if (isWithdrawn || removed > 0 || HasEndedUnfinished(record, result))
            {
                // A run that is under way keeps its own model when an unfinished one goes.
                result.Run.IsPassedOver |= isWithdrawn || record.Outcome is not null;
                hasChanged = true;
            }
        }

        if (hasChanged)
        {
            Withdrawals.Note(record, unfinished ?? serial ?? record.Serial);
        }

        return hasChanged ? withdrawn : null;
    }

    // A model that lacks a fault scores well on rows that lack it too, so neither its score nor a trial shows the loss.
    private static void Check(JobRecord record, ResultRecord result, StoredVersion version, LostClasses? lost)
    {
        version.IsChecked = true;
        version.AwaitsCheck = false;
        if (lost is null || !version.IsUsable)
        {
            return;
        }

        result.GivenUp = result.GivenUp?.Except(lost.Gained, StringComparer.Ordinal).ToList() is [_, ..] still ? still : null;
        result.GiveUp(lost.Removed);
        if (lost.Forgotten is [_, ..] forgotten)
        {
            version.Become(VersionState.Refused);
            version.Forgotten = forgotten;
            result.Refusal =
                $"it has learned no row of {FaultText.Listed(forgotten, most: 3)}, which the current version knows; "
                + $"'flame-edge job accept {version.NameIn(record.Job)}' accepts it anyway";
        }
    }

    private static void Restore(JobRecord record, StoredVersion version) =>
        version.IsRestored |= version.Predictor is { } model && record.Dropped?.Remove(LearnedModelName.VersionOf(model)) == true;

    // Keeps the newer of two equal versions, unless that would take back an accepted one.
    private static bool Replaces(ResultRecord result, StoredVersion version, StoredVersion same)
    {
        if (result.Versions.IndexOf(same) < result.Versions.IndexOf(version) || (!version.IsUsable && same.IsUsable))
        {
            same.Source ??= version.Source;
            result.Versions.Remove(version);
            return false;
        }

        if (same == result.Current)
        {
            version.Become(VersionState.Accepted);
        }

        // A run can start only from the learned one.
        version.Source = version.Source?.IsGiven == true ? same.Source ?? version.Source : version.Source;
        result.Versions.Remove(same);
        return true;
    }

    // The serial number of the last run with a model, if that is unfinished.
    // The result of a former graph can have an unfinished run that is older than the version in use.
    private static int? UnfinishedEnd(JobLife life, ResultRecord result) =>
        !LeavesVersions(life) && HasEndedUnfinished(life.Record, result) ? life.Record.Serial
        : result.Find(VersionState.Unfinished)?.Serial is { } last && !(last < life.Record.Results.Max(static one => one.Newest?.Serial))
            ? last
        : null;

    // The first model of a stopped run may still be on its way.
    private static bool HasEndedUnfinished(JobRecord record, ResultRecord result) =>
        (record.Outcome is not null && result.Unfinished(record) is not null)
        || (record is { OwedCheckpoints: not null, HasLearned: true } && result.Run is { IsPassedOver: false, Versioned: null });

    // The next run would start from a stopped one, so operators must be able to take it back without an earlier version.
    private static bool HasOnlyUnfinished(JobLife life) =>
        life.Record.Results.TrueForAll(static result => result.Newest is null)
        && (life.Record.Outcome == JobPhase.Stopped || UnfinishedModels.Stopped(life.Record).Any());

    private static bool HasOlder(JobRecord record, ResultRecord result) =>
        result.Newest is { } newest
        && (HasOther(result, newest) || record.Results.Exists(other => result.Overlaps(other) && other.Current is not null));

    private static bool HasOther(ResultRecord result, StoredVersion version) =>
        result.Versions.Exists(other => other != version && other.State == VersionState.Accepted);

    // A job that no operator has stopped has reached its deadline.
    private static bool LeavesVersions(JobLife life) =>
        life.Record.Outcome == JobPhase.Completed
        || (
            life.Record is { Outcome: JobPhase.Stopped, Wish: DesiredState.Run, HasLearned: true } && life.FleetSettings.Repeat is not null
        );

    // A late checkpoint must not bring back a run that an operator has left.
    private static CheckpointNote? DueOf(JobRecord record, ResultRecord result) =>
        result.Run is { Newest: { } newest } and not { IsPassedOver: true, Versioned: not null }
        && newest.Hash != result.Run.Versioned
        && (newest.Round > 0 || (record.Outcome == JobPhase.Completed && JobText.OnlyScores(record.Text)))
            ? newest
            : null;
}
