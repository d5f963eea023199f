using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>The data of a job that are on the gateways, and so cannot be checked on this machine.</summary>
internal sealed class RemoteData
{
    private readonly List<string> _names = [];
    private readonly HashSet<DatasetId> _datasets = [];

    public RemoteData(JobPlan plan)
    {
        var job = plan.Job;
        Used =
        [
            .. plan
                .Workers.Select(worker => worker.Dataset)
                .Prepend(job.Evaluation)
                .OfType<DatasetId>()
                .Distinct()
                .Select(id => job.Datasets[id]),
        ];
        var hasDeviceFiles = Used.Any(dataset => dataset.Agent is not null && FilesOf(dataset.Source).Any(Path.Exists));
        foreach (var dataset in Used)
        {
            if (NameIfRemote(dataset, hasDeviceFiles) is { } name)
            {
                _names.Add(name);
                _datasets.Add(dataset.Id);
            }
        }

        if (job.Canoe is { Stream: { } stream, StreamData: var data } && (LacksFolder(stream) || (data is not null && !Path.Exists(data))))
        {
            _names.Add(LacksFolder(stream) ? stream : data!); // The condition has found one of the two.
            HasStream = true;
        }
    }

    /// <summary>All datasets that a run reads, here or on the gateways.</summary>
    public IReadOnlyList<DatasetSpec> Used { get; }

    /// <summary>The files and datasets on the gateways, for a message.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>The datasets on the gateways.</summary>
    public IReadOnlySet<DatasetId> Datasets => _datasets;

    /// <summary>True if the stored stream of a Canoe job is on the gateways.</summary>
    public bool HasStream { get; }

    /// <summary>The plan in which a dataset takes its own scale, if its pool has files on the gateways.</summary>
    public JobPlan WithLocalScales(JobPlan plan)
    {
        if (_datasets.Count == 0)
        {
            return plan;
        }

        // The datasets of one entry share their pool, which may name thousands of files.
        var files = _datasets.SelectMany(id => FilesOf(plan.Job.Datasets[id].Source)).ToHashSet(StringComparer.Ordinal);
        var remotePools = new HashSet<IReadOnlyList<SourceSpec>>(
            plan.Job.Datasets.Values.Select(static dataset => dataset.Standardize.Pool)
                .Distinct<IReadOnlyList<SourceSpec>>(ReferenceEqualityComparer.Instance)
                .Where(pool => pool.Count == 0 || pool.SelectMany(FilesOf).Any(file => files.Contains(file) || LacksFolder(file))),
            ReferenceEqualityComparer.Instance
        );
        var datasets = plan.Job.Datasets.ToDictionary(
            static entry => entry.Key,
            entry =>
                entry.Value.Standardize is { Kind: "pooled", Pool: var pool } && remotePools.Contains(pool)
                    ? entry.Value with
                    {
                        Standardize = new() { Kind = "local" },
                    }
                    : entry.Value
        );
        return new(plan.Job with { Datasets = datasets }, plan.Workers);
    }

    // A missing file next to existing ones is a fault. The data is on another machine if the file's folder is missing too, or if the files
    // of all agents are missing.
    private static string? NameIfRemote(DatasetSpec dataset, bool hasDeviceFiles) =>
        dataset.Source is null
            ? $"dataset '{dataset.Id}'"
            : FilesOf(dataset.Source)
                .FirstOrDefault(file => !Path.Exists(file) && ((dataset.Agent is not null && !hasDeviceFiles) || LacksFolder(file)));

    private static bool LacksFolder(string file) => !Directory.Exists(Path.GetDirectoryName(file));

    private static IEnumerable<string> FilesOf(SourceSpec? source) =>
        source is null ? [] : source.Paths.Concat(source.LabelsPath is { } labels ? [labels] : []);
}
