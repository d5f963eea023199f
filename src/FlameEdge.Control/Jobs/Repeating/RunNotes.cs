using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Repeating;

/// <summary>The part of a job's status that describes its runs and models.</summary>
internal static class RunNotes
{
    private const int MaxAgents = 10;

    /// <summary>Adds the runs and models to a status.</summary>
    public static JobStatus AddTo(JobStatus status, JobLife life)
    {
        var record = life.Record;
        var withModel = status with { Model = NameOf(record, record.Models.FirstOrDefault()) };
        return record.Runs is not { } runs
            ? withModel
            : withModel with
            {
                Run = life.FleetSettings.Repeat is null ? null : runs.Count,
                NextRun = NextRun.TimeOf(life),
                FormerAccuracy = runs.Start?.Accuracy,
                FormerNumbers = runs.Start?.Numbers?.Select(static number => number with { Mean = null, Last = null }).ToList(),
                Trial = runs.Trial is { } trial ? TrialOf(record, trial) : null,
                RefusedModel = runs.Refused,
            };
    }

    private static JobTrial TrialOf(JobRecord record, FleetTrial trial) =>
        new([.. trial.Agents.Order(StringComparer.Ordinal).Take(MaxAgents)], trial.Agents.Count, trial.Agents.Count(trial.Taken.Contains))
        {
            Model = NameOf(record, trial.Model),
            Until = trial.Until,
        };

    private static string? NameOf(JobRecord record, string? model) => model is null ? null : LearnedModelName.Of(record.Job, model);
}
