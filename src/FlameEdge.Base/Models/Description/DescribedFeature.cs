using System.Text.Json.Serialization;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>One column and the one or more features that are made of it.</summary>
public sealed record DescribedFeature
{
    /// <summary>The column's name, without blanks around it.</summary>
    public required string Column { get; init; }

    /// <summary>
    /// How the column becomes features. <c>value</c>, <c>cycle</c> and <c>compass</c> work as in a job. <c>category</c> gives 0 or 1 for
    /// each of <see cref="Values"/>. <c>lag</c> gives the column's value <see cref="Offset"/> seconds earlier. <c>calendar</c> is made
    /// from the row's time: <c>calendar hour</c> is 13.5 at 13:30, and <c>calendar weekday</c> is 0 on Monday.
    /// <c>history</c> gives the value <see cref="Offset"/> seconds earlier less the value <see cref="Period"/> seconds after that, and 1
    /// if both are known; otherwise two zeros.
    /// </summary>
    public string Kind { get; init; } = "value";

    /// <summary>The period of a cycle, or the span of a <c>history</c> in seconds; null for other kinds.</summary>
    public double? Period { get; init; }

    /// <summary>The value at which a cycle starts, or the age of a <c>lag</c> or <c>history</c> in seconds; null for other kinds.</summary>
    public double? Offset { get; init; }

    /// <summary>The texts of a category, in the order of the features; null for other kinds.</summary>
    public IReadOnlyList<string>? Values { get; init; }

    /// <summary>True if a text counts as one of <see cref="Values"/> in any letter case. False up to release 0.5.0.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IgnoresCase { get; init; }

    /// <summary>Compares a text with <see cref="Values"/>.</summary>
    internal StringComparer Comparer => IgnoresCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;

    /// <summary>The mean of each feature of the column, after scaling; null without a common mean, and for a category.</summary>
    public IReadOnlyList<double>? Mean { get; init; }

    /// <summary>The population standard deviation of each feature; never 0.</summary>
    public IReadOnlyList<double>? Deviation { get; init; }

    /// <summary>What training takes for a missing value, if the model standardizes its rows itself; null for 0.</summary>
    [JsonInclude]
    internal double? Fill { get; init; }

    /// <summary>The deviation of the learned values around <see cref="Fill"/>; null if it is not known.</summary>
    [JsonInclude]
    internal double? FillDeviation { get; init; }

    /// <summary>True if a feature of the calendar was made from times in UTC.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsUtc { get; init; }

    /// <summary>The order in dates such as 3/4/2026 from which a feature of the calendar was made; null for other forms.</summary>
    [JsonInclude]
    internal string? DateOrder { get; init; }

    /// <summary>True for one of <see cref="CalendarFeatures"/>.</summary>
    internal bool IsCalendar => Kind == CalendarFeatures.Kind;

    /// <summary>True for one of <see cref="ChangeFeatures"/>. A row may lack its input.</summary>
    internal bool IsHistory => Kind == ChangeFeatures.Kind;

    /// <summary>True if the input is an earlier value of the column.</summary>
    internal bool IsOlder => Kind == "lag" || IsHistory;

    /// <summary>True if the feature is no column of a file, but is found by the time of a row.</summary>
    internal bool NeedsTime => IsOlder || IsCalendar;

    /// <summary>
    /// The count and exact sums of each feature, after scaling. Set only in a report, if <c>pooled</c> covers files that no single worker
    /// can read.
    /// </summary>
    public IReadOnlyList<ExactMoments>? Moments { get; init; }

    /// <summary>
    /// The name of the input that a row must supply: the column, or for an older value a name such as <c>power 1h before</c>.
    /// </summary>
    [JsonIgnore]
    public string Input => IsOlder ? $"{Column} {Durations.Text(TimeSpan.FromSeconds(Offset ?? 0))} before" : Column;

    /// <summary>Number of features.</summary>
    [JsonIgnore]
    public int Width =>
        Kind switch
        {
            "value" or "lag" or CalendarFeatures.Kind => 1,
            "category" => Values?.Count ?? 0,
            _ => 2,
        };

    /// <summary>A category with the first spelling of each text. Other kinds stay as they are.</summary>
    internal DescribedFeature WithoutCase() =>
        Values is null ? this : this with { Values = [.. Values.Distinct(StringComparer.OrdinalIgnoreCase)], IgnoresCase = true };
}
