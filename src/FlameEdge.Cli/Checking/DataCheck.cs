using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Hosting;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Onnx;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Reads the data of a job as a run would, but continues after a fault.</summary>
internal sealed class DataCheck
{
    private readonly DatasetLoader _loader = new(fetched: null);
    private readonly List<(DatasetSpec Dataset, string Message)> _faults = [];
    private readonly List<DataReport> _reports = [];
    private readonly List<string> _elsewhere = [];

    // The first dataset of each pool.
    private readonly Dictionary<IReadOnlyList<SourceSpec>, DatasetSpec> _pools = new(ReferenceEqualityComparer.Instance);

    /// <summary>The datasets that cannot be read, each with the error message that a run would end with.</summary>
    public IReadOnlyList<(DatasetSpec Dataset, string Message)> Faults => _faults;

    /// <summary>Files and datasets that were not checked, because they are on the agents.</summary>
    public IReadOnlyList<string> Elsewhere => _elsewhere;

    /// <summary>Dimensions of a row; null if no data is on this machine.</summary>
    public IReadOnlyList<int>? SampleShape { get; private set; }

    /// <summary>Number of classes; null if no data is on this machine.</summary>
    public int? ClassCount { get; private set; }

    /// <summary>The names of the classes; null if they are not known.</summary>
    public IReadOnlyList<string>? Classes { get; private set; }

    /// <summary>Reads every training dataset and the evaluation data, from which the model's shape follows.</summary>
    public static DataCheck Of(JobPlan plan, WorkProgress progress, CancellationToken cancellationToken)
    {
        var check = new DataCheck();
        var sample = ModelSamples.Of(plan.Job, [new OnnxEngine()]);
        var used = plan
            .Workers.Select(worker => worker.Dataset)
            .Prepend(plan.Job.Evaluation)
            .OfType<DatasetId>()
            .Distinct()
            .Select(id => ModelSamples.For(plan.Job.Datasets[id], plan.Job.Model, sample))
            .ToList();
        var hasDeviceFiles = used.Any(dataset => dataset.Agent is not null && FilesOf(dataset).Any(Path.Exists));
        foreach (var (done, dataset) in used.Index())
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (IsElsewhere(dataset, hasDeviceFiles) is { } missing)
            {
                check._elsewhere.Add(missing);
            }
            else
            {
                check.Read(plan, dataset, cancellationToken);
            }

            progress.Report("checking", (done + 1.0) / used.Count);
        }

        check.Merge(used, new(plan.Job, [new OnnxEngine()], start: null), cancellationToken);
        check._loader.Release();
        return check;
    }

    // A missing file next to existing ones is a fault. The data is on another machine if the file's folder is missing too, or if the files
    // of all agents are missing.
    private static string? IsElsewhere(DatasetSpec dataset, bool hasDeviceFiles)
    {
        if (dataset.Source is null)
        {
            return $"dataset '{dataset.Id}'";
        }

        return FilesOf(dataset)
            .FirstOrDefault(file =>
                !Path.Exists(file) && ((dataset.Agent is not null && !hasDeviceFiles) || !Directory.Exists(Path.GetDirectoryName(file)))
            );
    }

    private static IEnumerable<string> FilesOf(DatasetSpec dataset) =>
        dataset.Source is { } source ? source.Paths.Concat(source.LabelsPath is { } labels ? [labels] : []) : [];

    private void Read(JobPlan plan, DatasetSpec dataset, CancellationToken cancellationToken)
    {
        try
        {
            if (dataset.Source is { Format: SourceSpec.OwnFormat, Own: null })
            {
                LoopSetup.ExistingPathOf(dataset);
                return;
            }

            // The figures of a pool need the merged description. Until then, the dataset's own ones show whether its rows can be loaded.
            var isPooled = dataset.Standardize.Kind == "pooled";
            var alone = isPooled ? dataset with { Standardize = new() { Kind = "local" } } : dataset;
            _loader.Read(dataset, loader => loader.Load(alone), cancellationToken);
            var needsSums = dataset.OffersScale && HeldScores.IsSecret(plan.Job) && plan.Workers.Any(one => one.Dataset == dataset.Id);
            var report = _loader.Read(dataset, loader => loader.Survey(dataset with { ReportsSums = needsSums }), cancellationToken);
            _reports.Add(DefaultScale.Withdraw(report));
            DataRefusals.RequireSameUnits(report);
            _ = SecretScale.Withhold(plan, report);
            if (isPooled)
            {
                _pools.TryAdd(dataset.Standardize.Pool, dataset);
            }
        }
        catch (DatasetException fault)
        {
            _faults.Add((dataset, fault.Message));
        }
    }

    // The reports are merged, because a single dataset may lack some classes.
    private void Merge(List<DatasetSpec> datasets, RunOrigin origin, CancellationToken cancellationToken)
    {
        if (_reports.Count == 0)
        {
            return;
        }

        try
        {
            var merged = DataDescription.Of(_reports);
            foreach (var dataset in _pools.Values)
            {
                CheckPool(dataset, merged, cancellationToken);
            }

            var all = origin.ByFile(merged, _reports);
            _ = IgnoredColumns.Check(_reports, areAll: _reports.Count == datasets.Count);
            (SampleShape, ClassCount) = (all.SampleShape, all.Count);
            Classes = all.Classes;
        }
        catch (DatasetException fault)
        {
            _faults.Add((datasets[0], fault.Message));
        }
    }

    private void CheckPool(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken)
    {
        try
        {
            _loader.Read(dataset, loader => loader.Complete(dataset, description), cancellationToken);
        }
        catch (DatasetException fault)
        {
            // A broken file of the pool is usually a dataset too, which has reported it.
            if (!_faults.Exists(known => known.Message == fault.Message))
            {
                _faults.Add((dataset, fault.Message));
            }
        }
    }
}
