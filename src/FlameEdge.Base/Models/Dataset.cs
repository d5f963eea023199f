using FlameEdge.Diagnostics;

namespace FlameEdge.Models;

/// <summary>Rows of float features with a class each, or with measured values, in memory.</summary>
/// <remarks>Immutable; safe to share between trainers. Features: [rows, featureCount], row-major.</remarks>
public sealed class Dataset
{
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
        Features = features;
        Labels = labels;
    }

    /// <summary>The dataset's name in messages.</summary>
    public string Name { get; }

    /// <summary>Number of rows.</summary>
    public int Count => Labels.Length;

    /// <summary>Dimensions of one row: [64], or [1, 28, 28] for an image.</summary>
    public IReadOnlyList<int> SampleShape { get; }

    /// <summary>Values per row.</summary>
    public int FeatureCount { get; }

    /// <summary>The number of model outputs: the number of classes, or of measured values. Labels are below it.</summary>
    public int ClassCount { get; }

    /// <summary>The features: [rows, featureCount], row-major.</summary>
    public ReadOnlyMemory<float> Features { get; }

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

    /// <summary>True if a model learns measured values from the rows, not classes.</summary>
    public bool HasNumbers => Measured is { Labels.Count: > 0 };

    /// <summary>The outputs that a model should give, in deviations of the label: [rows, labels]. Empty if labels are classes.</summary>
    public ReadOnlyMemory<float> Targets => _targets ??= TargetsOf(Measured);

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
        var features = new float[checked(rows.Count * FeatureCount)];
        var labels = new int[rows.Count];
        for (var i = 0; i < labels.Length; i++)
        {
            Features.Span.Slice(rows[i] * FeatureCount, FeatureCount).CopyTo(features.AsSpan(i * FeatureCount));
            labels[i] = Labels.Span[rows[i]];
        }

        return new(Name, SampleShape, ClassCount, features, labels) { Measured = Measured?.Of(rows) };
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
            scaled[i] = labels[i % labels.Count].Scaled(values[i]);
        }

        return scaled;
    }
}
