using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Models;

/// <summary>Rows of float features with a class each, or with measured values, in memory.</summary>
/// <remarks>Immutable; safe to share between trainers. Features: [rows, featureCount], row-major.</remarks>
public sealed class Dataset
{
    private readonly RowCopy? _copy;
    private readonly Lazy<ReadOnlyMemory<float>> _features;
    private float[]? _targets;

    /// <summary>Creates a dataset that takes ownership of the buffers.</summary>
    /// <exception cref="ArgumentException">Lengths do not fit, or a label is outside [0, classCount).</exception>
    public Dataset(string name, IReadOnlyList<int> sampleShape, int classCount, ReadOnlyMemory<float> features, ReadOnlyMemory<int> labels)
    {
        FeatureCount = sampleShape.Aggregate(1, (product, dimension) => product * dimension);
        if (features.Length != (long)FeatureCount * labels.Length)
        {
            throw new ArgumentException(
                $"{labels.Length} rows of {FeatureCount} features need {(long)FeatureCount * labels.Length} values, not {features.Length}",
                nameof(features)
            );
        }

        foreach (var label in labels.Span)
        {
            if ((uint)label >= (uint)classCount)
            {
                throw new ArgumentException($"label {label} is outside 0..{classCount - 1}", nameof(labels));
            }
        }

        Name = name;
        SampleShape = [.. sampleShape];
        ClassCount = classCount;
        _features = new(features);
        Labels = labels;
    }

    /// <summary>Creates a dataset whose rows stay in a smaller form, such as bytes, and are converted when they are needed.</summary>
    internal Dataset(string name, IReadOnlyList<int> sampleShape, int classCount, RowCopy copy, ReadOnlyMemory<int> labels)
    {
        Name = name;
        SampleShape = [.. sampleShape];
        FeatureCount = sampleShape.Aggregate(1, (product, dimension) => product * dimension);
        ClassCount = classCount;
        Labels = labels;
        _copy = copy;
        _features = new(Converted);
    }

    /// <summary>The dataset's name in messages.</summary>
    public string Name { get; }

    /// <summary>Number of rows.</summary>
    public int Count => Labels.Length;

    /// <summary>Dimensions of one row: [64], or [1, 28, 28] for an image.</summary>
    public IReadOnlyList<int> SampleShape { get; }

    /// <summary>Values per row.</summary>
    public int FeatureCount { get; }

    /// <summary>The number of model outputs: the number of classes, of measured values, or of features. Labels are below it.</summary>
    public int ClassCount { get; }

    /// <summary>The features: [rows, featureCount], row-major.</summary>
    /// <remarks>Pictures are kept as bytes, and this property converts all of them. <see cref="CopyRow"/> needs no such memory.</remarks>
    /// <exception cref="DatasetException">The converted rows do not fit one array.</exception>
    public ReadOnlyMemory<float> Features => _features.Value;

    /// <summary>The class of each row: [rows]. All are zero if a model learns measured values.</summary>
    public ReadOnlyMemory<int> Labels { get; }

    /// <summary>The measured values that a model learns, or that were cut into bands to make the labels; otherwise null.</summary>
    /// <exception cref="ArgumentException">The number of values does not fit the number of rows.</exception>
    public MeasuredLabels? Measured
    {
        get;
        init =>
            field =
                value is null
                || (
                    value.Values.Length == (long)Count * value.Width
                    && (value.Labels.Count == 0 || value.Labels.Count == ClassCount)
                    && (value.Last.IsEmpty || value.Last.Length == value.Values.Length)
                )
                    ? value
                    : throw new ArgumentException(
                        $"{Count} rows with {value.Width} labels need {(long)Count * value.Width} measured values, not {value.Values.Length}",
                        nameof(value)
                    );
    }

    /// <summary>True if each output of a model has a target value, false if each row has one class.</summary>
    public bool HasNumbers => IsOwnTarget || Measured is { Labels.Count: > 0 };

    /// <summary>The outputs that a model should give, in deviations of the label: [rows, labels]. Empty if labels are classes.</summary>
    public ReadOnlyMemory<float> Targets => IsOwnTarget ? Features : _targets ??= TargetsOf(Measured);

    /// <summary>True if a model learns to give each row's features again.</summary>
    internal bool IsOwnTarget { get; init; }

    /// <inheritdoc cref="DataDescription.ClassWeights"/>
    internal IReadOnlyList<float>? ClassWeights { get; init; }

    /// <summary>The datasets that these rows were joined from; empty for the rows of one.</summary>
    internal IReadOnlyList<(string Name, int First, int Count)> Parts { get; set; } = [];

    /// <summary>The number of consecutive features that share one mean and deviation.</summary>
    internal int ValuesPerScale { get; init; } = 1;

    /// <summary>True if the rows are converted when they are needed.</summary>
    internal bool IsCompact => _copy is not null;

    /// <summary>The labels of a model's <see cref="Rounds.NumberScore"/>s; empty for classes.</summary>
    internal IReadOnlyList<NumberLabel> ScoredLabels => IsOwnTarget ? [DataDescription.Reconstruction] : Measured?.Labels ?? [];

    /// <summary>Copies the features of a row to the first <see cref="FeatureCount"/> places.</summary>
    public void CopyRow(int row, Span<float> features)
    {
        if (_copy is null)
        {
            Features.Span.Slice(row * FeatureCount, FeatureCount).CopyTo(features);
            return;
        }

        _copy(row, features[..FeatureCount]);
    }

    /// <summary>Copies a row's part of <see cref="Targets"/> to the first <see cref="ClassCount"/> places.</summary>
    public void CopyTargets(int row, Span<float> targets)
    {
        if (IsOwnTarget)
        {
            CopyRow(row, targets);
            return;
        }

        Targets.Span.Slice(row * ClassCount, ClassCount).CopyTo(targets);
    }

    /// <summary>The features of consecutive rows. Converted rows are written to the buffer, which grows if it must.</summary>
    internal ReadOnlyMemory<float> RowsAt(int first, int count, ref float[] buffer)
    {
        if (_copy is null)
        {
            return Features.Slice(first * FeatureCount, count * FeatureCount);
        }

        buffer = buffer.Length < count * FeatureCount ? new float[count * FeatureCount] : buffer;
        for (var row = 0; row < count; row++)
        {
            CopyRow(first + row, buffer.AsSpan(row * FeatureCount));
        }

        return buffer.AsMemory(0, count * FeatureCount);
    }

    /// <summary>Checks that the rows fit a model: the same number of features, and no class that the model lacks.</summary>
    /// <exception cref="DatasetException">The rows do not fit.</exception>
    public void RequireFit(int featureCount, int classCount)
    {
        if (FeatureCount != featureCount || ClassCount > classCount)
        {
            throw new DatasetException(
                $"the dataset '{Name}' has {FeatureCount} features and {ClassCount} classes; the model was opened for {featureCount} and {classCount}"
            );
        }
    }

    /// <summary>
    /// Checks that the rows fit a model, including their kind of label. Rows of the other kind would be learned as zeros.
    /// </summary>
    /// <exception cref="DatasetException">The rows do not fit.</exception>
    public void RequireFit(int featureCount, int outputCount, bool predictsNumbers)
    {
        if (HasNumbers != predictsNumbers || (HasNumbers && ClassCount != outputCount))
        {
            throw new DatasetException(
                $"the dataset '{Name}' has {(HasNumbers ? $"{ClassCount} measured values" : "classes")} as labels; "
                    + $"the model was opened for {(predictsNumbers ? $"{outputCount} measured values" : "classes")}"
            );
        }

        RequireFit(featureCount, outputCount);
    }

    /// <summary>Some of the rows, in the order given.</summary>
    internal Dataset Of(IReadOnlyList<int> rows)
    {
        int[] chosen = [.. rows];
        var labels = Array.ConvertAll(chosen, row => Labels.Span[row]);
        return Like(Name, ClassCount, IsCompact, (row, features) => CopyRow(chosen[row], features), labels, Measured?.Of(rows));
    }

    /// <summary>A dataset of other rows of the same form.</summary>
    /// <param name="isCompact">False to copy the rows now, so that the result does not keep their source in memory.</param>
    internal Dataset Like(string name, int classCount, bool isCompact, RowCopy copy, int[] labels, MeasuredLabels? measured)
    {
        var compact = new Dataset(name, SampleShape, classCount, copy, labels)
        {
            Measured = measured,
            IsOwnTarget = IsOwnTarget,
            ClassWeights = ClassWeights,
        };
        return isCompact
            ? compact
            : new(name, SampleShape, classCount, compact.Features, labels)
            {
                Measured = measured,
                IsOwnTarget = IsOwnTarget,
                ClassWeights = ClassWeights,
            };
    }

    private ReadOnlyMemory<float> Converted()
    {
        float[] all = [];
        return (long)Count * FeatureCount <= Array.MaxLength
            ? RowsAt(0, Count, ref all)
            : throw new DatasetException(
                $"the {Count} rows of '{Name}' are too many for one batch; use a network, and set training.batchSize"
            );
    }

    private static float[] TargetsOf(MeasuredLabels? measured)
    {
        if (measured is not { Labels: { Count: > 0 } labels })
        {
            return [];
        }

        var values = measured.Values.Span;
        var scaled = new float[values.Length];
        for (var i = 0; i < scaled.Length; i++)
        {
            scaled[i] = labels[i % labels.Count].Scaled(values[i] - measured.StartAt(i));
        }

        return scaled;
    }
}

/// <summary>Writes the features of a row. Thread-safe.</summary>
internal delegate void RowCopy(int row, Span<float> features);
