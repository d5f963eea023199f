using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>
/// The data of a job whose workers all run in this process. They are read and described once, before the first worker starts.
/// </summary>
internal sealed class JobData(JobSetup setup)
{
    // Keeps the message on one line. The next run shows the remaining faults.
    private const int FaultsShown = 3;

    // More lines would push the run's own output off the screen.
    private const int LinesShown = 16;

    private CommonScale? _scale;

    /// <summary>The model that a new run starts from.</summary>
    public RunOrigin Origin { get; } =
        new(setup.Plan.Job, setup.Engines, setup.Start)
        {
            SharesCounts = DataOpenness.MayBeOpen(setup.Plan) || DefaultScale.IsOffered(setup.Plan.Job),
        };

    /// <summary>The common description of the data; null if none is needed.</summary>
    public DataDescription? Description { get; private set; }

    /// <summary>Workers that cannot take part because of their data, with the reason.</summary>
    public IReadOnlyDictionary<WorkerId, string> Absences { get; private set; } = new Dictionary<WorkerId, string>();

    /// <summary>True if this process runs all workers, and has therefore read all data.</summary>
    public bool IsSettled { get; private set; }

    /// <summary>The report on each dataset's content.</summary>
    public IReadOnlyList<SourceReport> Reports { get; private set; } = [];

    private bool IsDescribed { get; set; }

    /// <summary>Reads all datasets of the job and makes one description of them.</summary>
    /// <exception cref="DatasetException">The evaluation data cannot be read, or fewer workers are left than a round needs.</exception>
    public async Task AgreeAsync(CancellationToken cancellationToken)
    {
        if (setup.Datasets is not { } datasets)
        {
            return;
        }

        IsSettled = true;
        var store = new DescriptionStore(setup.State, (setup.Plan.Top ?? setup.Plan.Workers[0]).Id.Value);
        if (await store.IsOlderAsync(cancellationToken))
        {
            IsDescribed = true;
            return;
        }

        var stored = await store.ReadAsync(cancellationToken) is { } json ? DescriptionStore.Parse(json) : null;
        var survey = await DataSurvey.OfAsync(setup.Plan, datasets, stored, cancellationToken);
        var merged = survey.Reports.Count == 0 ? null : DescriptionMerge.Of(survey.Reports);
        Reports = survey.Reports;
        Exclude(survey.Faults, merged?.Refused ?? new Dictionary<string, string>(StringComparer.Ordinal));
        if (merged is null)
        {
            return;
        }

        if (IgnoredColumns.Check([.. Reports.Select(static report => report.Report)], areAll: survey.Faults.Count == 0) is { } unknown)
        {
            setup.Observer.Say(unknown);
        }

        if (stored is null && setup.NeedsTwoClasses)
        {
            DataRefusals.RequireTwoClasses(merged.Description, Reports);
        }

        var unreadable = survey
            .Faults.Keys.SelectMany(id => setup.Plan.Job.Datasets[id].Source?.Paths ?? [])
            .ToHashSet(StringComparer.Ordinal);
        Description = stored
            ?? await Origin.DescribeAsync(merged.Description, Reports, own =>
                Scale(datasets).AddToAsync(own, unreadable, cancellationToken)
            );
        IsDescribed = true;
        if (stored is null)
        {
            DataRefusals.Check(setup.Plan.Job, Description, [.. Reports.Where(report => !merged.Refused.ContainsKey(report.From))]);
            await store.WriteAsync(DescriptionText.Write(Description), cancellationToken);
        }

        ReportSurvey(survey, merged);
    }

    /// <summary>Loads a dataset by the common description.</summary>
    public async Task<Dataset> LoadAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        IsDescribed
            ? (await Scale(setup.Datasets!).LoadAsync(dataset, Description, cancellationToken)).Rows
            : await setup.LoadAsync(dataset, cancellationToken); // Not null: IsDescribed is set only if there are datasets.

    private CommonScale Scale(IDescribedDatasets datasets) => _scale ??= new(setup.Plan, datasets);

    private void Exclude(IReadOnlyDictionary<DatasetId, string> faults, IReadOnlyDictionary<string, string> refused)
    {
        var job = setup.Plan.Job;
        string? FaultOf(DatasetId id) => faults.GetValueOrDefault(id) ?? refused.GetValueOrDefault(id.Value);
        if (job.Evaluation is { } evaluation && FaultOf(evaluation) is { } fault)
        {
            throw new DatasetException(fault);
        }

        var learners = setup.Plan.Workers.Where(worker => worker.Dataset is not null).ToList();
        Absences = learners
            .Where(worker => FaultOf(worker.Dataset!.Value) is not null)
            .ToDictionary(worker => worker.Id, worker => FaultOf(worker.Dataset!.Value)!); // Not null: both were filtered above.
        if (Absences.Count > 0 && learners.Count - Absences.Count < job.Rounds.QuorumOf(learners.Count))
        {
            var distinct = Absences.Values.Distinct(StringComparer.Ordinal).ToList();
            throw new DatasetException(ShortList.Of(distinct, FaultsShown, between: "; "));
        }
    }

    private void ReportSurvey(DataSurvey survey, MergedData merged)
    {
        var lines = survey.Reports.Select(report => DataLine.Of(report, Description!)).ToList(); // The caller has just set the description.
        if (!(lines.Count <= LinesShown))
        {
            lines = [.. lines.Take(LinesShown), $"and {lines.Count - LinesShown} more datasets; result.json names them all"];
        }

        foreach (
            var line in lines
                .Concat(merged.Warnings)
                .Concat(Description?.Choices ?? [])
                .Concat(Description?.Doubts ?? [])
                .Concat(Absences.Select(absence => $"{absence.Key} does not take part: {absence.Value}"))
        )
        {
            setup.Observer.Say(line);
        }

        if (!DataOpenness.MayBeOpen(setup.Plan))
        {
            return;
        }

        var reports = survey.Reports.ToLookup(static report => report.From, StringComparer.Ordinal);
        foreach (var worker in setup.Plan.Workers.Where(worker => worker.Dataset is not null && !Absences.ContainsKey(worker.Id)))
        {
            if (reports[worker.Dataset!.Value.Value].FirstOrDefault() is { } own)
            {
                setup.Observer.Happened(worker.Id, DataEvent.Of(worker.Id, own.Report, Description));
            }
        }
    }
}
