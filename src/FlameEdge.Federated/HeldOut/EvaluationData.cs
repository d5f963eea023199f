using FlameEdge.Methods;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>
/// Loads the rows on which a worker scores the model: the evaluation dataset, or else the held-out rows that this process has.
/// </summary>
internal static class EvaluationData
{
    /// <summary>
    /// The dataset named as <c>evaluation</c>; null if the job names none. If workers also train on it, only its held-out rows are used.
    /// </summary>
    public static DatasetSpec? SpecOf(JobPlan plan)
    {
        if (plan.Job.Evaluation is not { } id)
        {
            return null;
        }

        var dataset = plan.Job.Datasets[id];
        return dataset with { IsScored = true, HoldOut = plan.Workers.Any(worker => worker.Dataset == id) ? dataset.HoldOut : 0 };
    }

    /// <summary>Loads the rows; null if this process has too few. The top worker also reports any warning about the scores.</summary>
    public static async Task<Dataset?> LoadAsync(RoleContext context, CancellationToken cancellationToken)
    {
        if (context.Job.Method.Scoring == ScoringMode.ByUserCode)
        {
            return null;
        }

        if (context.Worker.Id == (context.Plan.Top ?? context.Plan.Workers[0]).Id && Doubt(context.Plan) is { } doubt)
        {
            ReportDoubt(context, doubt);
        }

        if (SpecOf(context.Plan) is { } named)
        {
            return Enough(await context.LoadRowsAsync(named, cancellationToken));
        }

        List<Dataset> held = [];
        foreach (var dataset in HeldHere(context).Distinct().Select(id => context.Job.Datasets[id]).Where(dataset => dataset.HoldOut > 0))
        {
            held.Add(await context.LoadRowsAsync(dataset with { IsScored = true }, cancellationToken));
        }

        return Enough(JoinedRows.Of(held));

        Dataset? Enough(Dataset? rows) => context.Floor.Withholds(rows?.Count ?? 0) ? null : rows;
    }

    /// <summary>
    /// Explains why the job's scores mean little, and what to do; null if they are measured on rows that are not trained on.
    /// </summary>
    public static string? Doubt(JobPlan plan)
    {
        var learned = plan
            .Workers.Select(worker => worker.Dataset)
            .OfType<DatasetId>()
            .Distinct()
            .Select(id => plan.Job.Datasets[id])
            .ToList();
        if (SpecOf(plan) is not { } scored)
        {
            return learned.Exists(dataset => dataset.HoldOut > 0)
                ? null
                : "nothing scores the model: write holdOut: 20% in a dataset, or name a dataset of other rows as 'evaluation'";
        }

        return scored.HoldOut == 0 && learned.Exists(dataset => Shares(scored, dataset))
            ? $"the scores are of rows that were learned: '{scored.Id}' has the rows of a training dataset. "
                + "They do not show how good the model is on new rows; "
                + "remove 'evaluation' and write holdOut: 20% in the dataset"
            : null;
    }

    private static void ReportDoubt(RoleContext context, string doubt)
    {
        if (context.HasAllData)
        {
            context.Observer.Say(doubt);
            return;
        }

        context.Observer.Say(context.Worker.Id, doubt);
    }

    // A process that runs the whole job has the rows of all workers. A member of a ring has only its own.
    private static IEnumerable<DatasetId> HeldHere(RoleContext context)
    {
        if (!context.HasAllData)
        {
            return context.Worker.Dataset is { } own ? [own] : [];
        }

        var experiment = context.Plan.Servers.Contains(context.Worker) ? context.Plan.Experiment(context.Worker) : null;
        return context
            .Plan.Workers.Where(worker => experiment?.Contains(worker.Id) != false && !context.Absences.ContainsKey(worker.Id))
            .Select(worker => worker.Dataset)
            .OfType<DatasetId>();
    }

    // True only if the rows certainly overlap. Different conditions on one file may select different rows.
    private static bool Shares(DatasetSpec scored, DatasetSpec learned) =>
        scored.Id == learned.Id
        || (
            scored.Source is { } source
            && learned.Source is { } other
            && source.Paths.Intersect(other.Paths).Any()
            && (scored.Part is null || scored.Part == learned.Part)
            && (TextOf(source.Rows) == TextOf(new()) || TextOf(source.Rows) == TextOf(other.Rows))
        );

    private static string TextOf(RowsSpec rows) =>
        $"{rows.First} {rows.Count} {rows.Every} {string.Join(',', rows.Where)} {string.Join(',', rows.From)} {string.Join(',', rows.Before)}";
}
