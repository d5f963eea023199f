using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>Describes a job's results and versions for tools.</summary>
internal static class VersionNotes
{
    // More do not fit a retained message.
    private const int MaxInStatus = 32;
    private const int MaxAgents = 10;

    /// <summary>Stores the list of versions if it has changed. The list before it stays for a tool that has just read its hash.</summary>
    public static void Store(JobRecord record, Effects effects)
    {
        if (record is { VersionLists: [], Results: [] or [{ Versions: [] }] })
        {
            return;
        }

        var content = FleetJson.Write(new JobVersionList(ResultsOf(record)), VersionJson.Default.JobVersionList);
        var hash = ContentExchange.HashOf(content);
        if (hash != record.VersionLists.FirstOrDefault())
        {
            record.VersionLists = [hash, .. record.VersionLists.Take(1)];
            effects.Content.Add((hash, content));
            effects.HasWaste = true;
        }
    }

    /// <summary>Adds the list's hash, and the first result's model for tools that know no list.</summary>
    public static JobSummary AddTo(JobSummary summary, JobRecord record)
    {
        var run = record.Results.FirstOrDefault()?.Run.Newest;
        var model = ResultsOf(record).Find(static result => result.HasModel);
        var earlier =
            model is { Document: { } document, Checkpoint: { } hash } && hash != run?.Hash ? new EarlierModel(document, hash) : null;

        // The oldest tools know only the key "checkpoint".
        var isPassedOver = (earlier is not null || (model is null && HasOnlyWithdrawn(record))) && run?.Round > 0;
        return summary with
        {
            Checkpoint = isPassedOver ? earlier?.Checkpoint : run?.Hash ?? record.Start?.Checkpoint,
            CheckpointRound = isPassedOver ? null : run?.Round,
            RunCheckpoint = isPassedOver ? run?.Hash : null,
            Earlier = earlier,
            Versions = record.VersionLists.FirstOrDefault(),
        };
    }

    /// <summary>Adds the versions, and what monitors use and try.</summary>
    public static JobStatus AddTo(JobStatus status, JobRecord record, IReadOnlyDictionary<string, int>? gateways)
    {
        var results = record.Results;
        var count = results.Sum(static result => result.Versions.Count);
        var versions = results.SelectMany(result => VersionsOf(record, result)).Take(MaxInStatus);
        return status with
        {
            Model = record.IsUsedLive
                ? FirstOf([.. results.OrderBy(result => result.IsReplacedIn(record))], static result => result.Offered)?.NameIn(record.Job)
                : null,
            Trial = FirstOf(results, static result => result.OnTrial) is { Trial: { } trial } tried ? TrialOf(record, tried, trial) : null,
            RefusedModel = FirstOf(results, static result => result.Refusal),
            Versions = count == 0 ? null : [.. versions.Select(Brief)],
            VersionCount = count == 0 ? null : count,
        };

        JobVersion Brief(JobVersion version) =>
            version with
            {
                Document = null,
                Checkpoint = null,
                Predictor = null,
                Gateways = record.IsUsedLive ? gateways?.GetValueOrDefault(version.Name) : null,
            };
    }

    /// <summary>Names the version of an ended run. If that run was taken back, the status gets the current version's scores.</summary>
    public static JobStatus WithScoredVersion(JobStatus status, JobRecord record)
    {
        if (record.Results is not [var first, ..])
        {
            return status;
        }

        var own = first.Versions.Find(version => version.Serial == record.Serial);
        var isTakenBack = own is null ? first.Run.IsPassedOver : own.State == VersionState.Withdrawn;
        return isTakenBack
            ? status.WithScoresOf(
                record
                    .Results.Where(result => result == first || first.Overlaps(result))
                    .SelectMany(result => VersionsOf(record, result))
                    .FirstOrDefault(static version => version.State == VersionState.Current)
            )
            : status with
            {
                ScoredVersion = own?.NameIn(record.Job),
            };
    }

    // The results of a former graph give no model once a later one has any.
    private static List<ListedResult> ResultsOf(JobRecord record)
    {
        var listed = record.Results.ConvertAll(result => (Serial: RankOf(record, result), Result: Listed(record, result)));
        var serial = listed.Max(static one => one.Result.HasModel ? one.Serial : (int?)null);
        if (
            serial is null
            && record.Results is [{ Run.Newest: { } first }, ..]
            && !JobText.OnlyScores(record.Text)
            && !HasOnlyWithdrawn(record)
        )
        {
            listed[0] = (listed[0].Serial, listed[0].Result with { Document = record.Document, Checkpoint = first.Hash });
        }

        return listed.ConvertAll(one =>
            one.Serial < serial ? new(one.Result.Name, one.Result.Versions) { Group = one.Result.Group } : one.Result
        );
    }

    private static bool HasOnlyWithdrawn(JobRecord record) =>
        record.Results is [var first, ..]
        && (first.Versions is not [] || (record.Outcome is not null && first.Run.IsPassedOver))
        && first.Versions.TrueForAll(static one => one.State == VersionState.Withdrawn);

    // "job revert" may have gone back to a former graph.
    private static int RankOf(JobRecord record, ResultRecord result) =>
        result.IsReplacedIn(record) && result.Unfinished(record) is null && result.Find(VersionState.Unfinished) is null
            ? -1
            : result.Serial;

    private static ListedResult Listed(JobRecord record, ResultRecord result)
    {
        var listed = new ListedResult(result.Name, VersionsOf(record, result)) { Group = result.Group };
        var chosen = result.Find(VersionState.Unfinished)
            ?? result.Shown
            ?? result.Versions.Find(static one => one.State != VersionState.Withdrawn);
        return result.Unfinished(record) is { } checkpoint ? listed with { Document = record.Document, Checkpoint = checkpoint.Hash }
            : chosen is null ? listed
            : listed.With(listed.Versions[result.Versions.IndexOf(chosen)]);
    }

    private static List<JobVersion> VersionsOf(JobRecord record, ResultRecord result) =>
        result.Versions.ConvertAll(version => new JobVersion
        {
            Name = version.NameIn(record.Job),
            State = version == result.Shown ? VersionState.Current : version.State,
            Group = result.Group,
            Time = version.Time,
            Accuracy = version.Score?.Accuracy,
            Numbers = version.Score?.Numbers,
            Loss = version.Score?.Loss,
            EvaluationRows = version.Score?.Rows,
            Coverage = version.Score?.Coverage,
            Document = version.Source?.Document,
            Checkpoint = version.Source?.Checkpoint,
            Predictor = version.Predictor,
        });

    private static T? FirstOf<T>(List<ResultRecord> results, Func<ResultRecord, T?> find)
        where T : class => results.Select(find).FirstOrDefault(static found => found is not null);

    private static JobTrial TrialOf(JobRecord record, StoredVersion version, FleetTrial trial) =>
        new([.. trial.Agents.Order(StringComparer.Ordinal).Take(MaxAgents)], trial.Agents.Count, trial.Agents.Count(trial.Taken.Contains))
        {
            Model = version.Predictor is null ? null : version.NameIn(record.Job),
            Until = trial.Until,
        };
}
