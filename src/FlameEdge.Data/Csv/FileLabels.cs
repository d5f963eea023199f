using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>Maps the values of a file's label column to the classes of a job.</summary>
/// <param name="Classes">[rows]: the job's class; -1 if the cell is empty or names an unknown class.</param>
/// <param name="Unknown">One warning line for each class that the job does not know.</param>
internal sealed record FileLabels(int[] Classes, IReadOnlyList<string> Unknown)
{
    private const int NamesShown = 12;

    /// <summary>The classes; null if the model has no label, or the file lacks the column.</summary>
    public static FileLabels? Of(CsvTable table, DataDescription description)
    {
        if (description.Label is not { } label)
        {
            return null;
        }

        if (description.Bands is { } bands)
        {
            double[] limits = [.. bands];
            return table.Numbers(label) is { } measured
                ? new([.. Enumerable.Range(0, table.HeldRows).Select(row => BandOf(measured.Values[row], limits))], [])
                : null;
        }

        if (table.Texts(label) is not { } column)
        {
            return null;
        }

        string[] names = [.. column.Distinct.Select(text => description.Labels == LabelKind.Numbers ? Whole(text) : text)];
        var places = ClassPlaces.Of(LabelKind.Names, names, description with { Labels = LabelKind.Names, Rules = DataRules.Current });
        var known = ShortList.Of(description.Classes.Select(Excerpt.Of), NamesShown);
        var unknown = names
            .Zip(places, column.Counts())
            .Where(found => found.First.Length > 0 && found.Second < 0)
            .Select(found =>
                $"{table.Name}: {found.Third} rows of '{PlainText.Short(found.First)}' are not scored; the model's classes are {known}."
            );
        return new([.. Enumerable.Range(0, table.HeldRows).Select(row => places[column.Code(row)])], [.. unknown.Take(NamesShown)]);
    }

    // Limits are inclusive, so the band is that of the first limit at or above the value.
    private static int BandOf(double value, double[] limits)
    {
        var found = Array.BinarySearch(limits, value);
        return double.IsNaN(value) ? -1
            : found >= 0 ? found
            : ~found;
    }

    // Numbered classes are named 0, 1, 2, but a file may write 1.0.
    private static string Whole(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : text;
}
