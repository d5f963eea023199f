using System.Globalization;
using FlameEdge.Data;
using FlameEdge.Models.Description;

namespace FlameEdge.Federated.Agreement;

/// <summary>Records which classes a run learns. A model also lists those of earlier runs, and those that the job names.</summary>
internal static class LearnedClasses
{
    /// <summary>Adds the classes without a row, and those that people have removed.</summary>
    /// <param name="known">The description of the last run; null for none.</param>
    public static DataDescription AddTo(DataDescription description, IReadOnlyList<DataReport> reports, DataDescription? known)
    {
        var learning = reports.Where(static report => !report.IsScored).ToList();
        if (learning.Count == 0 || !HasClasses(description))
        {
            return description;
        }

        var learned = learning.SelectMany(report => PlacesOf(report, description)).ToHashSet();
        string[] unlearned = [.. description.Classes.Where((_, place) => !learned.Contains(place))];
        var listed = learning.SelectMany(static report => report.NamedClasses ?? []).ToList();
        var unlisted = listed.Count == 0 ? [] : KnownData.Unknown(listed, known?.Classes ?? []);
        var gone = learning.SelectMany(static report => report.Removed ?? []).Concat(unlisted).Distinct(StringComparer.Ordinal);
        string[] removed = [.. KnownData.Unknown(Of(description with { Unlearned = unlearned }), gone).Order(StringComparer.Ordinal)];
        return description with { Unlearned = unlearned is [] ? null : unlearned, Removed = removed is [] ? null : removed };
    }

    /// <summary>The classes of which a model has learned rows.</summary>
    public static IEnumerable<string> Of(DataDescription description) =>
        HasClasses(description) ? description.Classes.Except(description.Unlearned ?? [], StringComparer.Ordinal) : [];

    private static bool HasClasses(DataDescription description) =>
        description is { Labels: not LabelKind.Measured, Measured: null, PredictsInput: false };

    private static IEnumerable<int> PlacesOf(DataReport report, DataDescription description)
    {
        var names = report.FoundBands ?? [.. report.Classes.Where(static found => found.Rows > 0).Select(static found => found.Name)];
        return report.Labels == LabelKind.Numbers && description.Labels == LabelKind.Numbers
            ? names.Select(static name => int.TryParse(name, CultureInfo.InvariantCulture, out var number) ? number : -1)
            : ClassPlaces.Of(LabelKind.Names, names, description);
    }
}
