namespace FlameEdge.Models.Description;

/// <summary>All classes and categories of a source, also those that its report withholds. They never leave the gateway.</summary>
/// <remarks>Workers that exchange no reports number them by their own files, so a withheld name must keep its place.</remarks>
internal sealed record OwnNames(IReadOnlyList<ReportedClass> Classes, IReadOnlyList<DescribedFeature> Columns)
{
    /// <summary>The report with all its names, for a description that <see cref="Withhold"/> gets afterwards.</summary>
    public static DataReport Restore(DataReport report) =>
        report.AllNames is not { } all
            ? report
            : report with
            {
                Classes = all.Classes,
                Columns = [.. report.Columns.Select(column => column with { Values = ValuesOf(column, all.Columns) })],
            };

    /// <summary>Replaces each name that the report withholds by a number.</summary>
    public static DataDescription Withhold(DataDescription description, DataReport report) =>
        report.AllNames is null
            ? description
            : description with
            {
                Classes = report is { Labels: LabelKind.Names, NamedClasses: null }
                    ? Only(report.Classes.Select(static found => found.Name), description.Classes, StringComparer.Ordinal)
                    : description.Classes,
                Features =
                [
                    .. description.Features.Select(feature =>
                        feature.Values is { } values
                            ? feature with
                            {
                                Values = Only(ValuesOf(feature, report.Columns) ?? [], values, feature.Comparer),
                            }
                            : feature
                    ),
                ],
            };

    private static IReadOnlyList<string>? ValuesOf(DescribedFeature feature, IReadOnlyList<DescribedFeature> among) =>
        among.FirstOrDefault(other => other.Column == feature.Column && other.Kind == feature.Kind)?.Values;

    private static string[] Only(IEnumerable<string> named, IReadOnlyList<string> all, StringComparer comparer)
    {
        var known = named.ToHashSet(comparer);
        return [.. all.Select((name, at) => known.TryGetValue(name, out var spelling) ? spelling : $"(withheld {at + 1})")];
    }
}
