using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>A measured value that a job learns to give.</summary>
public sealed record DescribedLabel
{
    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary>The unit of its values; null where none is named.</summary>
    public string? Unit { get; init; }

    /// <summary>The value that the model calls 0; null where there is no common scale yet.</summary>
    public double? Mean { get; init; }

    /// <summary>How much one step of the model is; never 0.</summary>
    public double? Deviation { get; init; }

    /// <summary>Count and exact sums of the values, in a report; null elsewhere.</summary>
    public ExactMoments? Moments { get; init; }

    /// <summary>The label with its scale.</summary>
    /// <exception cref="DatasetException">It has none.</exception>
    [JsonIgnore]
    public NumberLabel Scaled =>
        Mean is { } mean && Deviation is { } deviation
            ? new(Column, Unit, mean, deviation)
            : throw new DatasetException(
                $"the devices have no common scale for '{Column}': give 'mean' and 'deviation' of the label, such as label: {{ column: {Column}, mean: 20, deviation: 5 }}"
            );
}
