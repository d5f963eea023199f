using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement.Sites;
using FlameEdge.Federated.HeldOut;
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

    private readonly Lazy<OutputNames?> _outputs = new(() =>
        job.Model is { Method.Learns: false } model ? engines.OfType<IModelInputs>().FirstOrDefault()?.OutputsOf(model) : null
    );

    /// <summary>True if the job starts from a model file that describes its rows, or only scores one that lists its classes.</summary>
    public bool HasFile => _file.Value is not null || _outputs.Value is not null;

    // Canoe sites treat all classes as equally likely, and an own loss may. A secret job's model shows no counts.
    private bool FavorsRare =>
        job is { FavorsRare: true, Model.Method.LearnsClassPriors: true }
        && job.Training.OwnLoss is null
        && !HeldScores.IsSecret(job)
        && !job.Graph.Roles.Any(static role => role.Program == Programs.Site);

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
        var description = await ContinueAsync(DefaultScale.Choose(present, reports, start?.Description), reports, complete);
        var doubts = SiteComparison.Of(job, description, reports).Doubts;
        return job.Rounds.Count == 0
            ? description
            : description with
            {
                Doubts = doubts is [] ? description.Doubts : [.. description.Doubts ?? [], .. doubts],
                ClassWeights = FavorsRare ? ClassWeights.Of(description, reports) : null,
            };
    }

    /// <summary>The description with the columns, scale and classes of the job's model file, as far as they cover the data.</summary>
    public DataDescription ByFile(DataDescription present, IReadOnlyList<DataReport> reports) =>
        _file.Value is not { } file ? ByOutputs(present, reports)
        : job.Rounds.Count == 0 ? new FileMatch(file, present, reports).DescribeScored()
        : new FileMatch(file, present, reports).Describe(job.Model is { RenewsLastLayer: true });

    private async Task<DataDescription> ContinueAsync(
        DataDescription present,
        DataReport[] reports,
        Func<DataDescription, Task<DataDescription>> complete
    )
    {
        // The file's scale needs no sums of the rows, which gateways may keep secret.
        var described = ByFile(present, reports) is { KeepsScale: true } kept
            ? kept
            : ByFile(ConstantColumns.Mend(await complete(present)), reports);
        return job.Rounds.Count == 0 ? described : LearnedClasses.AddTo(ByLastRun(described, present), reports, start?.Description);
    }

    private DataDescription ByLastRun(DataDescription described, DataDescription present)
    {
        if (start?.Description is not { } known)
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

    // Classes with other names than the file's keep their order.
    private DataDescription ByOutputs(DataDescription present, IReadOnlyList<DataReport> reports)
    {
        if (
            _outputs.Value is not { } outputs
            || present is not { Labels: LabelKind.Names or LabelKind.Numbers, Measured: null, PredictsInput: false }
            || present.Classes.SequenceEqual(outputs.All, StringComparer.Ordinal)
        )
        {
            return present;
        }

        if (outputs.Cover(FileMatch.UsedClasses(present, reports)))
        {
            var isNumbered = outputs.AreIndices && present.Labels == LabelKind.Numbers;
            return present with { Labels = isNumbered ? LabelKind.Numbers : LabelKind.Names, Classes = outputs.All };
        }

        return outputs.ConflictWith(present.Classes) is { } conflict
            ? throw new DatasetException($"the model file {conflict}; correct the labels, or score another file")
            : present;
    }
}
