using System.Globalization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>The common classes of several reports.</summary>
/// <param name="Kind">The kind of labels.</param>
/// <param name="Names">Names of the classes, in the model's order.</param>
/// <param name="Bands">The limits of the bands; null without bands.</param>
/// <param name="Warnings">Warnings for the user.</param>
internal sealed record ClassMerge(LabelKind Kind, IReadOnlyList<string> Names, IReadOnlyList<double>? Bands, IReadOnlyList<string> Warnings)
{
    /// <summary>Merges reports whose labels are all of one kind.</summary>
    /// <exception cref="DatasetException">The reports cannot be merged.</exception>
    public static ClassMerge Of(IReadOnlyList<SourceReport> reports)
    {
        var first = reports[0].Report;
        return first.Labels switch
        {
            LabelKind.Bands => new(first.Labels, NamesOf(first.Bands ?? []), first.Bands, []),
            LabelKind.Numbers => Numbered(reports),
            LabelKind.Measured => new(first.Labels, [], null, []),
            _ => Named(reports),
        };
    }

    /// <summary>The names of the bands between the limits: <c>≤ 35</c>, <c>35 to 75</c>, <c>&gt; 75</c>.</summary>
    public static IReadOnlyList<string> NamesOf(IReadOnlyList<double> bands) =>
        bands.Count == 0
            ? ["all"]
            : [$"≤ {Text(bands[0])}", .. bands.Zip(bands.Skip(1), (low, high) => $"{Text(low)} to {Text(high)}"), $"> {Text(bands[^1])}"];

    private static string Text(double limit) => limit.ToString("R", CultureInfo.InvariantCulture);

    private static ClassMerge Numbered(IReadOnlyList<SourceReport> reports)
    {
        var largest = reports
            .SelectMany(report => report.Report.Classes)
            .Select(found => double.Parse(found.Name, CultureInfo.InvariantCulture))
            .DefaultIfEmpty(0)
            .Max();
        var names = ListOf(reports);
        var count = Math.Max(
            names.Count,
            reports.Max(report => report.Report.ClassCount) ?? Math.Max(1, (int)Math.Min(largest, DescriptionText.MaxItems - 1) + 1)
        );
        return new(
            LabelKind.Numbers,
            [
                .. Enumerable
                    .Range(0, count)
                    .Select(index => index < names.Count ? names[index] : index.ToString(CultureInfo.InvariantCulture)),
            ],
            null,
            []
        );
    }

    private static ClassMerge Named(IReadOnlyList<SourceReport> reports)
    {
        var list = ListOf(reports);
        var spellings = Spellings.Of(
            "class",
            [.. reports.Select(report => (report.Report.Source, report.Report.Classes))],
            list,
            keepsPairs: false
        );
        if (list.Count > 0)
        {
            return new(LabelKind.Names, list, null, spellings.Warnings);
        }

        string[] found =
        [
            .. reports
                .SelectMany(report => report.Report.Classes)
                .Select(found => spellings[found.Name])
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];
        return new(LabelKind.Names, found, null, [.. spellings.Warnings, .. ClassTypos.Of(reports, found)]);
    }

    // A configured list is final: rows of other classes are left out when loading. Classes that other datasets list are appended.
    private static List<string> ListOf(IReadOnlyList<SourceReport> reports) =>
        [.. reports.SelectMany(report => report.Report.NamedClasses ?? []).Distinct(StringComparer.Ordinal)];
}
