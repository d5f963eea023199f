using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Samples;

/// <summary>The decoded samples of arrays, pictures or recordings. Immutable; all datasets of a source share one.</summary>
internal abstract class SampleSet
{
    /// <summary>Dimensions of one sample.</summary>
    public required IReadOnlyList<int> Shape { get; init; }

    /// <summary>The label of each sample.</summary>
    public required SampleLabels Labels { get; init; }

    /// <summary>The memory in bytes.</summary>
    public required long Bytes { get; init; }

    /// <summary>Warnings about files that were left out, one line each.</summary>
    public IReadOnlyList<DataText> Warnings { get; init; } = [];

    /// <summary>What the folders show about the worth of a score.</summary>
    public DataConcerns Concerns { get; init; } = new();

    /// <summary>The factor that brings stored values to their usual range.</summary>
    public virtual double Unit => 1;

    /// <inheritdoc cref="RowTable.IsCompact"/>
    public abstract bool IsCompact { get; }

    /// <inheritdoc cref="RowTable.ValuesPerScale"/>
    public virtual int ValuesPerScale => 1;

    /// <summary>The names of the texts that <see cref="CellsOf"/> gives.</summary>
    public abstract IReadOnlyList<string> CellNames { get; }

    /// <summary>Writes a sample's stored values, multiplied by <paramref name="scale"/>.</summary>
    public abstract void Read(int sample, double scale, Span<double> values);

    /// <summary>The texts that identify a sample in a prediction.</summary>
    public abstract IReadOnlyList<string> CellsOf(int sample);

    /// <summary>The position of a sample for messages.</summary>
    public abstract string Place(int sample);

    /// <summary>The file of a picture or of a window; null for arrays.</summary>
    public virtual ClassFile? FileOf(int sample) => null;

    /// <inheritdoc cref="RowTable.RecordingOf"/>
    public virtual long? RecordingOf(int sample) => null;

    /// <inheritdoc cref="RowTable.SketchOf"/>
    public virtual float[]? SketchOf(int sample) => null;

    /// <inheritdoc cref="RowTable.MomentsOf"/>
    public virtual ExactMoments[]? MomentsOf(IEnumerable<int> samples, double scale) => null;
}
