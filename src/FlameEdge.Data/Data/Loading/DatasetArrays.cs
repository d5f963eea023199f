using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Copies the chosen rows of a table into the feature and label arrays of a dataset.</summary>
internal static class DatasetArrays
{
    // Copies the labels only for a subset of the rows. With millions of rows, a copy is a tenth of the memory.
    public static int[] LabelsOf(RowTable table, int[] rows)
    {
        var same = 0;
        while (same < rows.Length && rows[same] == same)
        {
            same++;
        }

        return same == table.Count ? table.Labels : Array.ConvertAll(rows, row => table.Labels[row]);
    }

    public static float[] Features(DatasetSpec dataset, RowTable table, int[] rows, FeatureStatistics? statistics)
    {
        var count = table.FeatureCount;
        if ((long)rows.Length * count > Array.MaxLength)
        {
            throw new DatasetException(
                $"dataset '{dataset.Id}': {rows.Length} rows of {count} features are too many for one dataset; "
                    + "choose fewer rows or more parts"
            );
        }

        var budget = ReadingBudget.Current;
        var path = dataset.Source is { Own: not null, Paths: [var first, ..] } ? first : table.Name;
        budget.Hold(path, "features", rows.Length * ((sizeof(float) * (long)count) + ReadingBudget.RowBytes));
        budget.CollectBefore(sizeof(float) * (long)rows.Length * count);
        var features = new float[rows.Length * count];
        var block = new double[table.RowsAtOnce * count];
        for (var start = 0; start < rows.Length; start += table.RowsAtOnce)
        {
            budget.ThrowIfStopped();
            var some = rows.AsSpan(start, Math.Min(table.RowsAtOnce, rows.Length - start));
            var values = block.AsSpan(0, some.Length * count);
            table.Read(some, values);
            for (var i = 0; i < some.Length; i++)
            {
                statistics?.Standardize(values.Slice(i * count, count));
            }

            var destination = features.AsSpan(start * count, values.Length);
            TensorPrimitives.ConvertTruncating<double, float>(values, destination);
            if (!TensorPrimitives.IsFiniteAll<float>(destination))
            {
                var odd = 0;
                while (float.IsFinite(destination[odd]))
                {
                    odd++;
                }

                throw NotFinite(table, some[odd / count], odd % count, isMissing: float.IsNaN(destination[odd]));
            }
        }

        return features;
    }

    private static DatasetException NotFinite(RowTable table, int row, int feature, bool isMissing) =>
        SourceFile.Fault(
            table.Place(row),
            isMissing
                ? (DataText)(
                    $"{table.FeatureName(feature):shown} is empty; name it under 'require' to drop such rows, or standardize, "
                    + $"which makes a missing value the mean"
                )
                : $"{table.FeatureName(feature):shown} does not fit a float; scale it or correct the file"
        );
}
