using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Directory;

/// <summary>
/// A site's summary of its knowledge, without rows or weights. It travels in the site's retained presence, so that any site can rank
/// helpers itself.
/// </summary>
public sealed record SiteRecord
{
    /// <summary>The name of the site.</summary>
    public required string Site { get; init; }

    /// <summary>The number of the site's run.</summary>
    public ulong Incarnation { get; init; }

    /// <summary>A short hash of the site's current parameters.</summary>
    public required ulong ModelHash { get; init; }

    /// <summary>A short hash of the site's initial parameters.</summary>
    public required uint Lineage { get; init; }

    /// <summary>Hash of features, their order, shape and normalisation.</summary>
    public required ulong InputContract { get; init; }

    /// <summary>The site's row count and recall for each class that it knows.</summary>
    public required IReadOnlyList<ClassRecord> Classes { get; init; }

    /// <summary>The number of batches that the site has learned.</summary>
    public required long Batches { get; init; }

    /// <summary>The quality of the site's network link, in [0, 1].</summary>
    public double Link { get; init; } = 1;

    /// <summary>False while the site offers no help.</summary>
    public bool IsWilling { get; init; } = true;

    /// <summary>True if the site has relative specialists of its own.</summary>
    internal bool HasRelative { get; init; }

    /// <summary>True if the site has learned its last batch. Such a record does not age.</summary>
    internal bool IsFinal { get; init; }

    /// <summary>The time of the record, by the receiver's clock.</summary>
    public DateTimeOffset At { get; init; }
}

/// <summary>A site's row count and recall for one class, in one byte each.</summary>
/// <param name="LabelId">Hash of the label's name.</param>
/// <param name="CountStep">8 · log2(1 + distinct labelled rows), rounded. <see cref="Count"/> decodes it.</param>
/// <param name="RecallStep">255 · recent recall, rounded.</param>
public sealed record ClassRecord(ulong LabelId, byte CountStep, byte RecallStep)
{
    /// <summary>Labelled rows, to within 5 %.</summary>
    public double Count => Math.Pow(2, CountStep / 8.0) - 1;

    /// <summary>The share of the class's recent rows that were predicted correctly, in [0, 1].</summary>
    public double Recall => RecallStep / 255.0;

    /// <summary>Encodes a row count and a recall as a record.</summary>
    public static ClassRecord Of(ulong labelId, double count, double recall) =>
        new(labelId, (byte)Math.Clamp(Math.Round(8 * Math.Log2(1 + count)), 0, 255), (byte)Math.Round(255 * Math.Clamp(recall, 0, 1)));

    /// <summary>Encodes a record, without the recall of a class below the floor.</summary>
    internal static ClassRecord Of(ulong labelId, double count, double recall, RowFloor floor) =>
        Of(labelId, count, floor.Names((long)count) ? recall : 0);
}
