using System.Text.Json.Serialization;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>The meaning of the values in stored rows.</summary>
/// <param name="Features">The name of each value.</param>
/// <param name="Classes">The name of each class. For measured labels, a single text that describes them.</param>
/// <param name="Sampling">How windows were cut and rows chosen. Rows of other windows cannot be compared.</param>
internal sealed record TelemetryForm(string[] Features, string[] Classes, string Sampling)
{
    /// <inheritdoc cref="RowForm.Samples"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Samples { get; init; }

    /// <inheritdoc cref="RowForm.Length"/>
    [JsonIgnore]
    public int Length => Features.Length * Math.Max(1, Samples);

    // The last three parts are the reservoir's settings, which do not change what a row means.
    private string Windows => string.Join('|', Sampling.Split('|').SkipLast(3));

    /// <summary>The form of rows that these settings make.</summary>
    public static TelemetryForm Of(TelemetrySettings settings) =>
        new(
            [.. LearnedColumns.Of(settings).All.Select(static column => column.Input)],
            NumberLabelRules.Of(settings) is { } numbers ? [TextOf(numbers) + CountersOf(numbers, settings)] : [.. settings.Classes],
            FormattableString.Invariant(
                $"{RowForm.Of(settings).Sampling}|{settings.Reservoir.Capacity}|{settings.Reservoir.Balanced}|{settings.Reservoir.Seed}"
            )
        )
        {
            Samples = settings.RawSamples,
        };

    /// <summary>True if rows of both forms have the same values and classes, whatever their reservoirs.</summary>
    public bool MeansSame(TelemetryForm other) => Windows == other.Windows && (this with { Sampling = other.Sampling }).Matches(other);

    /// <summary>True if each value of a row has the same meaning in both forms, and each row the same place.</summary>
    public bool Matches(TelemetryForm other) =>
        Sampling == other.Sampling
        && Samples == other.Samples
        && Features.SequenceEqual(other.Features)
        && Classes.SequenceEqual(other.Classes);

    /// <summary>True if rows of this form can be read as rows of the other.</summary>
    public bool CanBecome(TelemetryForm other) =>
        Windows == other.Windows
        && Samples == other.Samples
        && Features.Any(name => PlaceOf(name, other.Features) >= 0)
        && Classes.Any(name => PlaceOf(name, other.Classes) >= 0);

    /// <summary>
    /// Converts rows to the other form by name. Absent features become missing values. Rows without any value, or with a class that the
    /// other form lacks, are left out.
    /// </summary>
    public IEnumerable<(int Place, TelemetryRow Row)> Convert(IEnumerable<(int Place, TelemetryRow Row)> rows, TelemetryForm other)
    {
        int[] columns = [.. other.Features.Select(name => PlaceOf(name, Features))];
        int[] labels = [.. Classes.Select(name => PlaceOf(name, other.Classes))];
        return from entry in rows
            where labels[entry.Row.Label] >= 0
            let features = NamedValues.Pick(entry.Row.Features, columns, Samples)
            where !Array.TrueForAll(features, float.IsNaN)
            select (entry.Place, entry.Row with { Features = features, Label = labels[entry.Row.Label] });
    }

    /// <summary>Reorders the counts per class for the other form. An unbalanced reservoir has one count for all classes.</summary>
    public long[] Convert(long[] seen, TelemetryForm other, bool isBalanced = true) =>
        !isBalanced ? [seen.Aggregate(0L, static (sum, count) => sum + count)]
        : seen.Length != Classes.Length ? []
        : [.. other.Classes.Select(name => PlaceOf(name, Classes) is var at and >= 0 ? seen[at] : 0)];

    // An editor may save the settings in another Unicode form.
    private static int PlaceOf(string name, string[] names) =>
        Array.IndexOf(names, name) is >= 0 and var exact
            ? exact
            : Array.FindIndex(names, other => ComposedText.Of(other) == ComposedText.Of(name));

    // A counter's increase and its value are different labels.
    private static string CountersOf(NumberLabelRules numbers, TelemetrySettings settings) =>
        string.Concat(numbers.Labels.Where(one => settings.Counters.Contains(one.Column)).Select(static one => $"\n{one.Column}/h"));

    // This text contains a line break, so it cannot equal a class name.
    private static string TextOf(NumberLabelRules numbers) =>
        $"{string.Join('\n', numbers.Labels.Select(static label => $"{label.Column}\t{label.Unit}"))}\n"
        + $"{(numbers.Ahead is { } ahead ? Durations.Text(ahead) : string.Empty)}";
}
