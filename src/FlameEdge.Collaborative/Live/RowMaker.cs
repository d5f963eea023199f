using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Live;

/// <summary>
/// Converts a telemetry window into the row format of a job: the common features, in their order and on the common scale.
/// </summary>
internal sealed class RowMaker
{
    // The scale comes from healthy windows. A fault hundreds of deviations away would make the network's values infinite.
    private const double MaxDeviations = 8;
    private readonly DataDescription _description;
    private readonly FeatureStatistics _scale;
    private int[]? _places;

    /// <param name="description">The classes, features and scale that the sites agreed on.</param>
    /// <exception cref="DatasetException">The sites have no common scale.</exception>
    public RowMaker(DataDescription description)
    {
        _description = description;
        _scale = DescribedFigures.Of(description)
            ?? throw new DatasetException("the sites have no common scale; write the same 'standardize' for all datasets of a live job");
    }

    /// <summary>The reason why windows cannot be used, or null if they can.</summary>
    public string? Fault { get; private set; }

    /// <summary>Sets the format of the following windows.</summary>
    public void Begin(RowForm form)
    {
        var found = ColumnPlaces.Of(Names, form.Values);
        Fault =
            Array.TrueForAll(found, static place => place < 0)
                ? $"its windows have none of the job's values {string.Join(", ", _description.Features.Take(5).Select(static feature => feature.Column))}"
            : _description.Window is { } window && form.Sampling != RowForm.SamplingOf(window.RateHz, window.Samples)
                ? "its window settings have changed since the job began"
            : null;
        _places = Fault is null ? found : null;
    }

    /// <summary>The names of a row's values, such as <c>motor.amps mean</c>.</summary>
    public IReadOnlyList<string> Names => field ??= [.. _description.Features.Select(static feature => feature.Column)];

    /// <summary>Samples a second; null if the job's datasets have no rate.</summary>
    public double? RateHz => _description.Window?.RateHz;

    /// <summary>A window's values in the job's order, with NaN for missing ones. Null if the window does not fit the job.</summary>
    public float[]? ValuesOf(ReadOnlySpan<float> window)
    {
        if (_places is not { } known)
        {
            return null;
        }

        var values = new float[known.Length];
        for (var feature = 0; feature < values.Length; feature++)
        {
            // A monitor may still have windows from the previous settings.
            values[feature] = known[feature] < 0 || known[feature] >= window.Length ? float.NaN : window[known[feature]];
        }

        return values;
    }

    /// <summary>
    /// A window's values on the common scale; a missing value counts as the mean. Null if the window does not fit the job.
    /// </summary>
    public float[]? Of(ReadOnlySpan<float> window)
    {
        if (ValuesOf(window) is not { } values)
        {
            return null;
        }

        var row = Array.ConvertAll(values, static value => (double)value);
        _scale.Standardize(row);
        return Array.ConvertAll(row, static value => (float)Math.Clamp(value, -MaxDeviations, MaxDeviations));
    }
}
