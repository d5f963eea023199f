using System.Text.Json.Serialization;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Models.Description;

/// <summary>One column and the one or more features that are made of it.</summary>
public sealed record DescribedFeature
{
    /// <summary>The column's name, without blanks around it.</summary>
    public required string Column { get; init; }

    /// <summary><c>value</c>, <c>cycle</c> and <c>compass</c> as in a job; <c>category</c>: a zero or one for each of <see cref="Values"/>; <c>lag</c>: the value that the column had <see cref="Offset"/> seconds before.</summary>
    public string Kind { get; init; } = "value";

    /// <summary>Period of a cycle; null elsewhere.</summary>
    public double? Period { get; init; }

    /// <summary>Value at which a cycle starts, or age of a <c>lag</c> in seconds; null elsewhere.</summary>
    public double? Offset { get; init; }

    /// <summary>Texts of a category, in the features' order; null elsewhere.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>Mean of each feature of the column, after the scale; null where there is no common one. A category has none.</summary>
    public IReadOnlyList<double>? Mean { get; init; }

    /// <summary>Population deviation of each; never 0.</summary>
    public IReadOnlyList<double>? Deviation { get; init; }

    /// <summary>Count and exact sums of each feature, after the scale: in a report, where <c>pooled</c> needs a mean and deviation of files that no device can read all of; null elsewhere.</summary>
    public IReadOnlyList<ExactMoments>? Moments { get; init; }

    /// <summary>What a row must bring for it: the column, or for older values a name of their own, such as <c>power 1h before</c>.</summary>
    [JsonIgnore]
    public string Input => Kind == "lag" ? $"{Column} {Durations.Text(TimeSpan.FromSeconds(Offset ?? 0))} before" : Column;

    /// <summary>Number of features.</summary>
    [JsonIgnore]
    public int Width =>
        Kind switch
        {
            "value" or "lag" => 1,
            "category" => Values?.Count ?? 0,
            _ => 2,
        };
}
