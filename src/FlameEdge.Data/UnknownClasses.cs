using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Leaves out rows of classes that a job does not know.</summary>
internal static class UnknownClasses
{
    /// <summary>Returns the rows whose class the job knows.</summary>
    /// <param name="dataset">The dataset, which messages name.</param>
    /// <param name="own">The rows with the classes of their source.</param>
    /// <param name="described">The same rows with the classes of the job.</param>
    /// <param name="rows">The rows to check.</param>
    /// <param name="description">The job's classes.</param>
    /// <param name="report">Receives a line for each unknown class; null if no row may be left out.</param>
    /// <exception cref="Diagnostics.DatasetException"><paramref name="report"/> is null, or no row is left.</exception>
    public static int[] LeaveOut(
        DatasetSpec dataset,
        RowTable own,
        RowTable described,
        int[] rows,
        DataDescription description,
        List<string>? report
    )
    {
        var count = description.Count;
        var classes =
            description.Labels == LabelKind.Numbers
                ? $"0 to {count - 1}"
                : ShortList.Of(description.Classes.Select(name => PlainText.Short(name)), most: 12);
        var unknown = rows.Where(row => !IsKnown(row)).GroupBy(row => own.Labels[row]).OrderBy(group => group.Key).ToList();
        if (report is null)
        {
            var first = unknown.SelectMany(group => group).Min();
            throw SourceFile.Fault(
                own.Place(first),
                $"label {NameOf(own.Labels[first])} is outside "
                    + $"{(description.Labels == LabelKind.Numbers ? $"0..{count - 1}" : classes):shown}; correct the file or 'classes'"
            );
        }

        report.AddRange(
            from ofClass in unknown
            group ofClass.Count() by dataset.Floor.Names(ofClass.Count()) ? $"'{NameOf(ofClass.Key)}'" : "small classes" into counts
            select $"{dataset.Id}: {counts.Sum()} rows of {counts.Key} left out; the job's classes are {classes}."
        );
        int[] known = [.. rows.Where(IsKnown)];
        return known.Length > 0
            ? known
            : throw SourceFile.Fault(own.Name, $"no row has one of the job's classes ({classes:shown}); correct 'label' or 'classes'");

        bool IsKnown(int row) => (uint)described.Labels[row] < (uint)count;

        string NameOf(int label) => label < own.ClassNames.Count ? PlainText.Short(own.ClassNames[label]) : $"{label}";
    }
}
