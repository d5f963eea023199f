using System.Buffers;
using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Copies the chosen rows of a table into the feature and label arrays of a dataset.</summary>
internal static class DatasetArrays
{
    // A dataset that shares the values of its source keeps all of them in memory, so it must have at least an eighth of the rows.
    private const int SharedShare = 8;

    /// <summary>Makes the dataset of the chosen rows.</summary>
    /// <param name="description">Has the scale of measured labels and the weights of classes; null if the job has none.</param>
    public static Dataset Of(
        DatasetSpec dataset,
        RowTable table,
        int[] rows,
        int classCount,
        FeatureStatistics? statistics,
        DataDescription? description
    )
    {
        var labels = description?.Measured;
        var isOwnTarget = dataset.Predicts == PredictionKind.Input;
        var outputs = isOwnTarget ? table.FeatureCount : classCount;
        var classes = isOwnTarget ? new int[rows.Length] : LabelsOf(table, rows);
        var all =
            labels is null || table.Measured is null
                ? table.Measured
                : table.Measured with
                {
                    Labels = [.. labels.Select(static label => label.Scaled)],
                };
        var measured = isOwnTarget || all is null ? null : MeasuredOf(all, rows, table.Count);
        return table.IsCompact
            ? new(dataset.Id.Value, table.SampleShape, outputs, (row, features) => Copy(table, rows[row], statistics, features), classes)
            {
                Measured = measured,
                IsOwnTarget = isOwnTarget,
                ClassWeights = description?.ClassWeights,
            }
            : new(dataset.Id.Value, table.SampleShape, outputs, Features(dataset, table, rows, statistics), classes)
            {
                Measured = measured,
                IsOwnTarget = isOwnTarget,
                ClassWeights = description?.ClassWeights,
            };
    }

    // The learned and the held-out rows of one file are two stretches, and need no copy.
    private static MeasuredLabels MeasuredOf(MeasuredLabels all, int[] rows, int count)
    {
        var following = 0;
        while (following < rows.Length && rows[following] == rows[0] + following)
        {
            following++;
        }

        return following < rows.Length || following <= count / SharedShare
            ? all.Of(rows)
            : all with
            {
                Values = Stretch(all.Values),
                Last = Stretch(all.Last),
                LastWeek = Stretch(all.LastWeek),
                LabelledBefore = default,
            };

        ReadOnlyMemory<double> Stretch(ReadOnlyMemory<double> values) =>
            values.IsEmpty ? values : values.Slice(rows[0] * all.Width, rows.Length * all.Width);
    }

    // The same steps as in Features, for one row.
    private static void Copy(RowTable table, int row, FeatureStatistics? statistics, Span<float> features)
    {
        var buffer = ArrayPool<double>.Shared.Rent(features.Length);
        var values = buffer.AsSpan(0, features.Length);
        table.Read(row, values);
        statistics?.Standardize(values);
        TensorPrimitives.ConvertTruncating<double, float>(values, features);
        ArrayPool<double>.Shared.Return(buffer);
    }

    // Copies the labels only for a subset of the rows. With millions of rows, a copy is a tenth of the memory.
    private static int[] LabelsOf(RowTable table, int[] rows)
    {
        var same = 0;
        while (same < rows.Length && rows[same] == same)
        {
            same++;
        }

        return same == table.Count ? table.Labels : Array.ConvertAll(rows, row => table.Labels[row]);
    }

    private static float[] Features(DatasetSpec dataset, RowTable table, int[] rows, FeatureStatistics? statistics)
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
            for (var at = TensorPrimitives.IsFiniteAll<float>(destination) ? destination.Length : 0; at < destination.Length; at++)
            {
                if (float.IsInfinity(destination[at]) || (float.IsNaN(destination[at]) && !dataset.KeepsGaps))
                {
                    throw NotFinite(table, some[at / count], at % count, isMissing: float.IsNaN(destination[at]));
                }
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
