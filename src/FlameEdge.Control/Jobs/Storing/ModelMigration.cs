using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Results;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>Builds a job's results and versions from the record of a controller up to 3bb77835.</summary>
internal sealed class ModelMigration(JobLife life, FormerModels former)
{
    private readonly JobRecord _record = life.Record;
    private readonly List<string> _models = former.Models ?? [];
    private readonly string? _newest = former.Checkpoints?.FirstOrDefault()?.Hash;

    public void Apply()
    {
        // Such a controller offers its predictors to the agents of all groups.
        var result = life.Results.All is [var only] ? only.Result : new();
        foreach (var checkpoint in Enumerable.Reverse(former.Checkpoints ?? []))
        {
            (life.Results.Of(checkpoint.Worker) ?? result).Run.Keep(checkpoint);
        }

        if (former.LastCheckpoint is { } last)
        {
            life.Results.Of(last.Worker)?.Run.Last = last;
        }

        result.Run.Round = _record.Round;
        result.Run.Score = ModelScore.Of(_record.Accuracy, _record.Numbers, _record.Loss, _record.EvaluationRows);
        result.Left = former.LeftModels ?? [];
        result.Refusal = former.Runs?.Refused;
        AddRuns(result);
        AddPredictors(result);
        AddLastRun(result);
        AddEarlier(result);
        life.Results.All.ToList().ForEach(one => one.Result.Left = [.. result.Left]);
        _record.IsUsedLive = _models.Count > 0;
        _record.HasLearned |= _record.Outcome == JobPhase.Completed;
        _record.Results = [.. _record.Results.Union(result.Content().Any() ? [result] : [])];
    }

    private void AddRuns(ResultRecord result)
    {
        if (former.Runs is not { } runs)
        {
            return;
        }

        _record.Run = runs.Count;
        if (runs.Start is { } start)
        {
            _record.Start = new(start.Checkpoint, VersionOf(start).NameIn(_record.Job), ModelScore.Of(start.Accuracy, start.Numbers));
        }

        if (runs.Trial is { } trial)
        {
            var tried = VersionOf(new(trial.Checkpoint, trial.Model, trial.Accuracy, trial.Numbers));
            tried.State = VersionState.Trial;
            tried.Trial = trial;
            tried.Time = trial.Since;
            result.Versions.Add(tried);
        }

        result.Versions.AddRange(runs.Accepted?.Select(VersionOf) ?? []);
    }

    // The first predictor is the one that monitors use, so the list keeps their order.
    private void AddPredictors(ResultRecord result)
    {
        var next = result.Versions.TakeWhile(static version => version.Trial is not null || version.Predictor is null).Count();
        foreach (var model in _models.Union(former.PinnedModels ?? []))
        {
            var known = result.Versions.FindIndex(version => version.Predictor == model);
            if (known < 0)
            {
                result.Versions.Insert(next, new() { Predictor = model, IsMade = true });
            }

            next = Math.Max(next, (known < 0 ? next : known) + 1);
        }
    }

    // Any other completed run becomes a version at the next review. Its predictor then shows whether it is known or was taken back.
    private void AddLastRun(ResultRecord result)
    {
        if (_newest is null || former.Runs?.Last != _newest)
        {
            return;
        }

        result.Run.Versioned = _newest;
        if (!Has(result, _newest))
        {
            var rejected = VersionOf(new(_newest, null, _record.Accuracy, _record.Numbers));
            rejected.State = former.Runs.Refused is null ? VersionState.Withdrawn : VersionState.Refused;
            result.Versions.Insert(0, rejected);
        }
    }

    // The record does not say whether that run completed. So its model must not replace one that monitors use.
    private void AddEarlier(ResultRecord result)
    {
        if (former.Earlier is { } earlier && !Has(result, earlier.Checkpoint))
        {
            var version = VersionOf(new(earlier.Checkpoint, null, null, null));
            version.State = result.Versions.Count == 0 ? VersionState.Accepted : VersionState.Unfinished;
            result.Versions.Insert(0, version);
        }
    }

    private static bool Has(ResultRecord result, string checkpoint) =>
        result.Versions.Exists(version => version.Source?.Checkpoint == checkpoint);

    // All runs of FormerRuns have the same model and optimizer, so any of their documents can read a checkpoint.
    private StoredVersion VersionOf(FormerModel model)
    {
        var isPresent = model.Checkpoint == _newest;
        var source = VersionSource.Of(_record, model.Checkpoint);
        return new()
        {
            Source =
                !isPresent && former.Earlier is { } earlier
                    ? source with
                    {
                        Document = earlier.Document,
                        Files = former.EarlierFiles ?? [],
                    }
                    : source,
            Predictor = model.Model,
            IsMade = model.Model is not null,
            Time = isPresent ? _record.OverSince : null,
            Score = ModelScore.Of(model.Accuracy, model.Numbers, rows: isPresent ? _record.EvaluationRows : null),
        };
    }
}
