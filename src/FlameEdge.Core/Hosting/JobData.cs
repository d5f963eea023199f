using FlameEdge.Data;
using FlameEdge.Data.Csv;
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
    private Dictionary<DatasetId, string> _faults = [];
    private MergedData? _merged;

    // The description of a run that has begun.
    private DataDescription? _stored;

    /// <summary>The model that a new run starts from.</summary>
    public RunOrigin Origin { get; } = new(setup.Plan.Job, setup.Engines, setup.Start);

    /// <summary>The common description of the data; null if none is needed.</summary>
    public DataDescription? Description { get; private set; }

    /// <summary>Workers that cannot take part because of their data, with the reason.</summary>
    public IReadOnlyDictionary<WorkerId, string> Absences { get; private set; } = new Dictionary<WorkerId, string>();

    /// <summary>True if this process runs all workers, and has therefore read all data.</summary>
    public bool IsSettled { get; private set; }

    /// <summary>The report on each dataset's content.</summary>
    public IReadOnlyList<SourceReport> Reports { get; private set; } = [];

    /// <summary>The datasets that cannot be read or that contradict the others, with the reason.</summary>
    public IReadOnlyDictionary<DatasetId, string> Faults => _faults;

    private bool IsDescribed { get; set; }

    private DescriptionStore Store => new(setup.State, (setup.Plan.Top ?? setup.Plan.Workers[0]).Id.Value);

    /// <summary>Reads all datasets of the job and makes one description of them. Then stores and reports it.</summary>
    /// <exception cref="DatasetException">The evaluation data cannot be read, or fewer workers are left than a round needs.</exception>
    public async Task AgreeAsync(CancellationToken cancellationToken)
    {
        await SurveyAsync(parallelism: 1, cancellationToken);
        RequireQuorum();
        await DescribeAsync(isPartial: false, cancellationToken);
        if (_merged is not { } merged || Description is not { } description)
        {
            return;
        }

        if (_stored is null)
        {
            await Store.WriteAsync(DescriptionText.Write(description), cancellationToken);
        }

        ReportSurvey(merged);
    }

    /// <summary>The first step of <see cref="AgreeAsync"/>: reads the datasets, and merges their reports.</summary>
    /// <param name="parallelism">The number of datasets that are read at the same time.</param>
    /// <exception cref="DatasetException">All datasets contradict each other, or no column can be learned from.</exception>
    public async Task SurveyAsync(int parallelism, CancellationToken cancellationToken)
    {
        if (setup.Datasets is not { } datasets)
        {
            return;
        }

        IsSettled = true;
        if (await Store.IsOlderAsync(cancellationToken))
        {
            IsDescribed = true;
            return;
        }

        _stored = await Store.ReadAsync(cancellationToken) is { } json ? DescriptionStore.Parse(json) : null;
        var survey = await DataSurvey.OfAsync(setup.Plan, datasets, _stored, parallelism, cancellationToken);
        Reports = survey.Reports;
        _faults = new(survey.Faults);
        _merged = Reports.Count == 0 ? null : DescriptionMerge.Of(Reports);
        foreach (var (dataset, contradiction) in _merged?.Refused ?? new Dictionary<string, string>(StringComparer.Ordinal))
        {
            _faults.TryAdd(new(dataset), contradiction);
        }
    }

    /// <summary>The second step: leaves out the workers whose datasets have faults.</summary>
    /// <exception cref="DatasetException">The evaluation data cannot be read, or fewer workers are left than a round needs.</exception>
    public void RequireQuorum()
    {
        var job = setup.Plan.Job;
        if (job.Evaluation is { } evaluation && _faults.TryGetValue(evaluation, out var fault))
        {
            throw Refusal(fault);
        }

        var learners = setup.Plan.Workers.Where(worker => worker.Dataset is not null).ToList();
        Absences = learners
            .Where(worker => _faults.ContainsKey(worker.Dataset!.Value))
            .ToDictionary(worker => worker.Id, worker => _faults[worker.Dataset!.Value]); // Not null: both were filtered above.
        if (Absences.Count > 0 && learners.Count - Absences.Count < job.Rounds.QuorumOf(learners.Count))
        {
            var distinct = Absences.Values.Distinct(StringComparer.Ordinal).ToList();
            throw Refusal(ShortList.Of(distinct, FaultsShown, between: "; "));
        }
    }

    /// <summary>The third step: makes the description, with the scale and the classes of the model file.</summary>
    /// <param name="isPartial">True if a run would have more datasets than were read. What these could mend is then no fault.</param>
    /// <exception cref="DatasetException">The data can only give a wrong model, or do not fit the model file.</exception>
    public async Task DescribeAsync(bool isPartial, CancellationToken cancellationToken)
    {
        if (_merged is not { } merged || setup.Datasets is not { } datasets)
        {
            return;
        }

        var unread = _faults.Keys.Where(id => !merged.Refused.ContainsKey(id.Value)).ToList();
        if (IgnoredColumns.Check([.. Reports.Select(static report => report.Report)], areAll: !isPartial && unread is []) is { } unknown)
        {
            setup.Observer.Say(unknown);
        }

        if (_stored is null && setup.NeedsTwoClasses && !isPartial)
        {
            DataRefusals.RequireTwoClasses(merged.Description, Reports);
        }

        var unreadable = unread.SelectMany(id => setup.Plan.Job.Datasets[id].Source?.Paths ?? []).ToHashSet(StringComparer.Ordinal);
        Description = _stored
            ?? await Origin.DescribeAsync(merged.Description, Reports, own =>
                Scale(datasets).AddToAsync(own, unreadable, cancellationToken)
            );
        IsDescribed = true;
        if (_stored is null && !isPartial)
        {
            DataRefusals.Check(setup.Plan.Job, Description, [.. Reports.Where(report => !merged.Refused.ContainsKey(report.From))]);
        }
    }

    /// <summary>Loads a dataset by the common description.</summary>
    public async Task<Dataset> LoadAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        IsDescribed
            ? (await Scale(setup.Datasets!).LoadAsync(dataset, Description, cancellationToken)).Rows
            : await setup.LoadAsync(dataset, cancellationToken); // Not null: IsDescribed is set only if there are datasets.

    private DatasetException Refusal(string faults)
    {
        var sources = setup.Plan.Job.Datasets.Values.Select(static dataset => dataset.Source).OfType<SourceSpec>();
        var tables = sources.SelectMany(static source => source.Paths.Select(path => (source, path)));
        return (EncodingFault.IsIn(faults) ? EncodingRefusal.OfAll(tables, inner: null) : null) ?? new(faults);
    }

    private CommonScale Scale(IDescribedDatasets datasets) => _scale ??= new(setup.Plan, datasets);

    private void ReportSurvey(MergedData merged)
    {
        var lines = Reports.Select(report => DataLine.Of(report, Description!)).ToList(); // The caller has just set the description.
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

        var reports = Reports.ToLookup(static report => report.From, StringComparer.Ordinal);
        foreach (var worker in setup.Plan.Workers.Where(worker => worker.Dataset is not null && !Absences.ContainsKey(worker.Id)))
        {
            if (reports[worker.Dataset!.Value.Value].FirstOrDefault() is { } own)
            {
                setup.Observer.Happened(worker.Id, DataEvent.Of(worker.Id, own.Report, Description));
            }
        }
    }
}
