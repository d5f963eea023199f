using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>Reads the labels of an npz file: numbers or names of classes, one-hot rows, or measured values.</summary>
internal static class ArrayLabels
{
    /// <exception cref="DatasetException">The array does not hold such labels for each sample.</exception>
    public static SampleLabels Of(SourceSpec source, NpyArray array, int rows)
    {
        var path = source.Paths[0];
        if (array.Header.Shape is not [var count, ..] || count != rows || array.Count == 0)
        {
            throw SourceFile.Fault(
                path,
                $"array '{array.Name:shown}' must have a label for each of the {rows} samples; name the right 'label'"
            );
        }

        ReadingBudget.Current.Hold(path, "labels", (long)array.Count * (sizeof(double) + ReadingBudget.RowBytes));
        var labels = array.IsText ? Named(source, array, rows) : Numbers(source, array, array.Count / rows);
        ReadingBudget.Current.Release(path, "labels");
        return labels with { Source = array.Name };
    }

    private static SampleLabels Named(SourceSpec source, NpyArray array, int rows)
    {
        var known = new Dictionary<string, string>(StringComparer.Ordinal);
        var names = new string[rows];
        for (var row = 0; row < rows; row++)
        {
            var text = array.TextAt(row);
            names[row] = known.TryGetValue(text, out var name) ? name : known[text] = ComposedText.Of(text);
            if (
                source.PredictsNumbers
                || array.Count != rows
                || known.Count > LabelCount.Max
                || names[row].Length is 0 or > DescriptionText.MaxNameLength
            )
            {
                throw SourceFile.Fault(
                    source.Paths[0],
                    $"array '{array.Name:shown}' holds texts, which must be one name of a class for each sample; "
                        + $"check row {row}, and 'predict'"
                );
            }
        }

        return SampleLabels.Named(names);
    }

    private static SampleLabels Numbers(SourceSpec source, NpyArray array, int width)
    {
        var values = new double[array.Count];
        array.Read(0, 1, values);
        if (Array.FindIndex(values, static value => !double.IsFinite(value)) is >= 0 and var odd)
        {
            throw SourceFile.Fault(
                source.Paths[0],
                $"row {odd / width} of array '{array.Name:shown}' is not a finite number; remove that sample"
            );
        }

        if (source.PredictsNumbers)
        {
            return width > LabelSpec.MaxCount
                ? throw SourceFile.Fault(
                    source.Paths[0],
                    $"array '{array.Name:shown}' has {width} labels in a row; give at most {LabelSpec.MaxCount}"
                )
                : new(
                    LabelKind.Measured,
                    width == 1 ? [array.Name] : [.. Enumerable.Range(0, width).Select(at => $"{array.Name}[{at}]")],
                    new int[values.Length / width]
                )
                {
                    Values = values,
                };
        }

        double[] classes = width == 1 ? values : [.. values.Chunk(width).Select(ClassOf)];
        if (Array.FindIndex(classes, static value => value < 0 || !double.IsInteger(value)) is >= 0 and var row)
        {
            throw SourceFile.Fault(
                source.Paths[0],
                $"row {row} of array '{array.Name:shown}' is no class from 0 on; "
                    + $"add 'predict: number' to the job for measured values, or 'predict: classes' for several classes at once"
            );
        }

        var largest = Math.Max(classes.Max(), width - 1);
        return SampleLabels.Numbered(
            Array.ConvertAll(classes, static value => (int)value),
            Math.Max(LabelCount.Of(source, source.Paths[0], largest), (int)largest + 1)
        );
    }

    // Keras users store a class as a row of zeros with a single one.
    private static double ClassOf(double[] row) => row.Count(static value => value != 0) == 1 ? Array.IndexOf(row, 1) : -1;
}
