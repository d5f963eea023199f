using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Describes the data of a new run so that rows mean to its first model what they meant when that model learned.</summary>
/// <param name="start">The model of the last run; null for none. It wins over the job's model file.</param>
internal sealed class RunOrigin(JobSpec job, IEnumerable<IEngine> engines, IStartModel? start)
{
    // A Canoe job names its classes itself, and each site has its own scale.
    private readonly Lazy<DescribedFile?> _file = new(() =>
        job.Model is not { } model || job.Graph.Roles.Any(static role => role.Program == Programs.Site) ? null
        : model.NeedsModule ? ModuleFile.DescriptionOf(model)
        : engines.OfType<IModelInputs>().FirstOrDefault()?.DescriptionOf(model)
    );

    /// <summary>True if the job starts from a model file that describes its rows.</summary>
    public bool HasFile => _file.Value is not null;

    /// <summary>The description to learn by. Its doubts name what the first model does not know.</summary>
    /// <param name="present">The merged reports.</param>
    /// <param name="complete">Adds the mean and deviation that the datasets ask for.</param>
    public async Task<DataDescription> DescribeAsync(
        DataDescription present,
        IEnumerable<SourceReport> sources,
        Func<DataDescription, Task<DataDescription>> complete
    )
    {
        DataReport[] reports = [.. sources.Select(static source => source.Report)];

        // The file's scale needs no sums of the rows, which gateways may keep secret.
        var described = ByFile(present, reports) is { KeepsScale: true } kept ? kept : ByFile(await complete(present), reports);
        if (job.Rounds.Count == 0 || start?.Description is not { } known)
        {
            return described;
        }

        return KnownData.Lack(known, described) is not null && KnownData.Lack(known, present) is { } lack
            ? described with
            {
                Doubts = [StartDoubts.Text(job, $"the model of the last run does not know {lack}"), .. described.Doubts ?? []],
            }
            : known.ReadLike(present);
    }

    /// <summary>The description with the columns, scale and classes of the job's model file, as far as they cover the data.</summary>
    public DataDescription ByFile(DataDescription present, IReadOnlyList<DataReport> reports) =>
        _file.Value is not { } file ? present
        : job.Rounds.Count == 0 ? new FileMatch(file, present, reports).DescribeScored()
        : new FileMatch(file, present, reports).Describe(job.Model is { RenewsLastLayer: true });
}
