using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Builds the warnings that follow from the reports of a classifier's datasets, whatever their format is.</summary>
internal static class DataDoubts
{
    // Fewer copies raise the accuracy by less than this.
    private const double CopiesShare = 0.05;
    private const int MaxNamed = 3;
    private const int LongestName = 30;

    /// <summary>The warnings; none for a model of measured values and for an autoencoder.</summary>
    /// <param name="evaluation">The dataset that is scored; null if the held-out rows of all are.</param>
    /// <param name="matrix">The scores of the classes, if there are any.</param>
    public static IEnumerable<string> Of(DescribedData? data, DatasetId? evaluation, ConfusionMatrix? matrix)
    {
        if (data is not { Description: { Measured: null, PredictsInput: false } })
        {
            return [];
        }

        var scored = data
            .Datasets.Where(dataset => evaluation is null || dataset.Key == evaluation.Value.Value)
            .Select(static dataset => dataset.Value.Concerns?.Scored)
            .OfType<ScoredRows>()
            .ToList();

        // After a restart, the aggregator may lack the reports of the sites with other classes.
        var hasScoredSeveral = matrix?.Classes.Count(static one => one.Rows > 0) > 1;
        string?[] doubts =
        [
            !hasScoredSeveral && OneClass(data) is { } only ? $"{only}: add data of another class, or write predict: input" : null,
            Lost(data),
            Repeated(data),
            OfRecordings(data.Description, scored),
            OfCopies(scored),
        ];
        return doubts.OfType<string>();
    }

    /// <summary>The warnings about data that the run's first model, or its stored description, does not cover.</summary>
    public static IEnumerable<string> OfStart(RoleContext context) =>
        context.StartDoubts.Concat(context.Description?.Doubts ?? []).Append(LeftOut(context)).Append(Withheld(context)).OfType<string>();

    /// <summary>Names the only class of all datasets; null if they have several, or none.</summary>
    public static string? OneClass(DescribedData data) =>
        data.Description is { Measured: null, PredictsInput: false }
        && data.Datasets.Values.SelectMany(static dataset => dataset.Classes.Keys).Distinct(StringComparer.Ordinal).Take(2).ToList()
            is [var only]
            ? $"all sites together have only one class, {Listed([only])}, so the model gives it to everything"
            : null;

    /// <summary>Names the classes that have a folder, and that the model lacks; null if there is none.</summary>
    public static string? Lost(DescribedData data) =>
        data
            .Datasets.Values.SelectMany(static dataset => dataset.Concerns?.LostClasses ?? [])
            .Except(data.Description.Classes, StringComparer.Ordinal)
            .ToList()
            is [_, ..] lost
            ? $"the model lacks the class {Listed(lost)}, because no file of it could be read: convert, replace or remove the files"
            : null;

    // A job that lists its classes leaves out the others on purpose.
    private static string? LeftOut(RoleContext context)
    {
        if (context.Description is not { Measured: null, PredictsInput: false } description)
        {
            return null;
        }

        var reports = context
            .Reports()
            .Select(static source => source.Report)
            .Where(report => report.Labels == description.Labels)
            .ToList();
        var found = reports
            .SelectMany(static report => report.Classes)
            .Where(static one => one.Rows > 0)
            .Select(static one => one.Name)
            .ToList();
        var listed = reports.SelectMany(static report => report.NamedClasses ?? []).ToList();
        var unknown =
            description.Labels == LabelKind.Numbers
                ? found.Where(name => double.TryParse(name, CultureInfo.InvariantCulture, out var number) && number >= description.Count)
                : KnownData.Unknown(description.Classes, listed is [] ? found : found.Intersect(listed, StringComparer.OrdinalIgnoreCase));
        return KnownData.Listed("the class", unknown) is { } names
            ? $"the rows of {names} were left out, because the run began without it: start a new run to learn it"
            : null;
    }

    private static string? Withheld(RoleContext context)
    {
        var sources = context.Reports().Where(static source => source.Report.Withheld > 0).ToList();
        var places = sources.Take(MaxNamed).Select(static one => $"{one.Report.Withheld} of '{RetainedForm.Cut(one.From, LongestName)}'");
        var more = sources.Count > MaxNamed ? $", and {sources.Skip(MaxNamed).Sum(static one => (long)one.Report.Withheld)} of others" : "";
        return sources.Count == 0
            ? null
            : $"gateways have withheld the rows of their small classes ({string.Join(", ", places)}{more}): add rows of these classes";
    }

    private static string? Repeated(DescribedData data) =>
        data.Datasets.Where(static dataset => dataset.Value.Concerns?.RepeatsFolders == true).Select(static one => one.Key).ToList()
            is [_, ..] names
            ? $"the class folders of {Listed(names)} all have the same subfolders: "
                + "if those are the classes, name each folder above them as a site"
            : null;

    private static string? OfRecordings(DataDescription description, List<ScoredRows> scored) =>
        scored.Exists(static rows => rows.AreCut) ? FileDoubts.Recognized("give at least two files of each class at each site")
        : description is { Format: SampleFormats.Sound, SampleRules: SampleRules.Former } && scored.Count > 0
            ? FileDoubts.Recognized("an older release has begun this run; start a new run")
        : FileDoubts.Few(scored.Sum(static rows => (long)rows.Recordings));

    private static string? OfCopies(List<ScoredRows> scored)
    {
        var copies = scored.Sum(static rows => (long)rows.Copies);
        var compared = scored.Sum(static rows => (long)rows.Compared);
        return copies > 0 && copies >= CopiesShare * compared
            ? $"{copies} of {compared} compared held-out samples have a near copy among the learned ones, so the score may be too good: "
                + "score on other parts, in a folder 'test' or as 'evaluation'"
            : null;
    }

    private static string Listed(List<string> names) =>
        ShortList.Of(names.Select(static name => $"'{RetainedForm.Cut(name, LongestName)}'"), MaxNamed);
}
