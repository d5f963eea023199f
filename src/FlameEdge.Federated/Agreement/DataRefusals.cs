using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement.Sites;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Refuses a new run whose data can only give a wrong model. A run that has begun is not checked again.</summary>
internal static class DataRefusals
{
    // Read as 16 bits, such pictures keep at most five levels of grey.
    private const int DarkBits = 10;

    /// <summary>Checks the reports of all datasets that take part.</summary>
    /// <param name="description">The description that the run would learn by.</param>
    /// <exception cref="DatasetException">The model would be wrong. The message gives the remedy.</exception>
    public static void Check(JobSpec job, DataDescription description, IReadOnlyList<SourceReport> sources)
    {
        DataReport[] reports = [.. sources.Select(static source => source.Report)];
        Array.ForEach(reports, RequireSameUnits);
        if (job.Rounds.Count == 0)
        {
            return;
        }

        var data = DataOf(description, sources);
        var fault = LostClass(data, reports)
            ?? OneOutput(job, data, reports)
            ?? MixedSeries(reports)
            ?? MixedUnits(description, reports)
            ?? SiteComparison.Of(job, description, reports).Refusal
            ?? DarkPictures(reports);
        if (fault is not null)
        {
            throw new DatasetException(fault);
        }
    }

    /// <summary>Checks that the files of one dataset have each column in the same unit.</summary>
    /// <exception cref="DatasetException">They do not.</exception>
    public static void RequireSameUnits(DataReport report)
    {
        if (report.MixedUnit is { } fault)
        {
            throw DatasetException.Of(fault);
        }
    }

    /// <summary>Checks that the files of a command line have two classes, whatever model they are for.</summary>
    /// <exception cref="DatasetException">They have only one.</exception>
    public static void RequireTwoClasses(DataDescription description, IReadOnlyList<SourceReport> sources)
    {
        var data = DataOf(description, sources);
        if (DataDoubts.OneClass(data) is { } fault)
        {
            var remedy = DataDoubts.Lost(data) ?? "add data of another class, or learn what is usual without labels: add --predict input";
            throw new DatasetException($"{fault}; {remedy}");
        }
    }

    private static DescribedData DataOf(DataDescription description, IReadOnlyList<SourceReport> sources) =>
        new(
            description,
            sources
                .DistinctBy(static source => source.From, StringComparer.Ordinal)
                .ToDictionary(static source => source.From, static source => DescribedDataset.Of(source.Report), StringComparer.Ordinal)
        );

    // A job that lists its classes leaves out the others on purpose.
    private static string? LostClass(DescribedData data, DataReport[] reports) =>
        data.Description is { Measured: null, PredictsInput: false } && Array.TrueForAll(reports, static one => one.NamedClasses is null)
            ? DataDoubts.Lost(data)
            : null;

    // Telemetry lists its classes, and people may add the second one later. Own code and Canoe sites may have a use for one class.
    private static string? OneOutput(JobSpec job, DescribedData data, DataReport[] reports)
    {
        var isPlain =
            job is { Model.Kind: "softmax" or "mlp" or "cnn" or "lenet" or ModelSpec.TreesKind }
            && job.Training.OwnLoss is null
            && job.Graph.Roles.All(static role => role.Program != Programs.Site)
            && Array.TrueForAll(reports, static report => report.NamedClasses is null);
        if (!isPlain || data.Description.Count != 1 || DataDoubts.OneClass(data) is not { } fault)
        {
            return null;
        }

        return Array.Exists(reports, static report => report.Withheld > 0)
            ? $"{fault}; gateways withhold their small classes, so add rows of these"
            : $"{fault}; add data of another class, or learn what is usual without labels: write predict: input";
    }

    private static string? MixedSeries(DataReport[] reports) =>
        Array.Find(reports, static report => report.MixedBy is not null) is { MixedBy: { } name } mixed
        && PlainText.Short(name) is var column
            ? $"{mixed.Source}: column '{column}' names several series, and 'ahead' and 'lags' would mix them. "
                + $"Give each series a file of its own, choose one with rows: {{ where: {{ {column}: NAME }} }}, "
                + $"or make a dataset of each with partition: {{ kind: column, column: {column}, values: [NAME, NAME] }}"
            : null;

    // A local scale makes the unit of a feature irrelevant, but not that of a label.
    private static string? MixedUnits(DataDescription description, DataReport[] reports)
    {
        var features = description.Standardize == "local" ? [] : description.Features.Select(static feature => feature.Column);
        var labels = description.Measured?.Select(static label => label.Column) ?? [];
        var learned = features.Concat(labels).ToHashSet(StringComparer.OrdinalIgnoreCase);
        return reports
            .SelectMany(static report => report.Units?.Select(one => (report.Source, Column: one.Key, Unit: one.Value)) ?? [])
            .Where(one => learned.Contains(one.Column))
            .GroupBy(static one => one.Column, StringComparer.OrdinalIgnoreCase)
            .SelectMany(static files =>
                from other in files
                let first = files.First()
                where ColumnUnits.Differ(first.Unit, other.Unit)
                select $"{other.Source}: column '{Excerpt.Of(other.Column)}' is in {Excerpt.Of(other.Unit)}, "
                    + $"but {first.Source} has it in {Excerpt.Of(first.Unit)}. {ColumnUnits.Remedy}"
            )
            .FirstOrDefault();
    }

    // The job cannot find the number itself: each gateway sees only its own pictures, and sums them before it hears of the others.
    private static string? DarkPictures(DataReport[] reports) =>
        reports is [var first, ..] && Array.TrueForAll(reports, static report => report.Concerns?.UsedBits <= DarkBits)
            ? $"{first.Source}: its pictures use only {reports.Max(static report => report.Concerns?.UsedBits)} of their 16 bits, "
                + "so the model would see them almost black. Write the camera's 'bits' in the dataset"
            : null;
}
