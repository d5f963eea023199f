using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Models.Description;

/// <summary>A measured value that a job learns to predict.</summary>
public sealed record DescribedLabel
{
    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary>The unit of the values; null if none is set.</summary>
    public string? Unit { get; init; }

    /// <summary>The value that corresponds to a model output of 0; null until there is a common scale.</summary>
    public double? Mean { get; init; }

    /// <summary>The change of the value that corresponds to a change of 1 in the model's output; never 0.</summary>
    public double? Deviation { get; init; }

    /// <summary>The mean of the learned values, if the model's output has the label's own unit or is a change; otherwise null.</summary>
    public double? RowMean { get; init; }

    /// <summary>The deviation that belongs to <see cref="RowMean"/>.</summary>
    public double? RowDeviation { get; init; }

    /// <inheritdoc cref="NumberLabel.IsClass"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsClass { get; init; }

    /// <inheritdoc cref="NumberLabel.IsChange"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsChange { get; init; }

    /// <summary>Count and exact sums of the values, in a report; otherwise null.</summary>
    public ExactMoments? Moments { get; init; }

    /// <summary>The label with its scale.</summary>
    /// <exception cref="DatasetException">The label has no scale.</exception>
    [JsonIgnore]
    public NumberLabel Scaled =>
        Mean is { } mean && Deviation is { } deviation
            ? new(Column, Unit, mean, deviation)
            {
                IsClass = IsClass,
                IsChange = IsChange,
                RowMean = RowMean,
                RowDeviation = RowDeviation,
            }
            : throw new DatasetException(
                $"the gateways have no common scale for '{Column}': give 'mean' and 'deviation' of the label, "
                    + $"such as label: {{ column: {Column}, mean: 20, deviation: 5 }}"
            );

    /// <summary>The label with the scale of its values. For a change, an output of 0 means that the value stays.</summary>
    internal DescribedLabel With(double? mean, double? deviation) =>
        IsChange
            ? this with
            {
                Mean = 0,
                Deviation = deviation,
                RowMean = mean,
                RowDeviation = deviation,
                Moments = null,
            }
            : this with
            {
                Mean = mean,
                Deviation = deviation,
                Moments = null,
            };

    /// <summary>The label for a model whose output needs no scale. Scores still compare with the mean.</summary>
    internal DescribedLabel InOwnUnit() =>
        this with
        {
            Mean = 0,
            Deviation = 1,
            RowMean = RowMean ?? Mean,
            RowDeviation = RowDeviation ?? Deviation,
        };
}
