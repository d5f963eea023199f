using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>
/// The features of a row. For classes, these are all values of a window. For measured labels, they are the values that are known before the
/// label.
/// </summary>
internal sealed class LearnedColumns
{
    private readonly int[] _ofWindow;
    private readonly int[] _ofValues;
    private readonly int _samples;

    private LearnedColumns(TelemetrySettings settings)
    {
        _samples = settings.RawSamples;
        var names = WindowFeatures.ColumnsOf(settings);
        var terms = NumberLabelRules.Of(settings);
        var fields = settings.WatchedFields;
        var each = names.Length / Math.Max(1, fields.Count); // The checks call this before they reject settings without fields.
        bool IsLabel(string field) => terms?.Labels.Any(label => label.Column == field) == true;
        _ofWindow = [.. Enumerable.Range(0, names.Length).Where(at => terms?.Ahead is not null || !IsLabel(fields[at / each]))];
        _ofValues = terms?.Ahead is null
            ? []
            : [.. Enumerable.Range(0, terms.Labels.Count).Where(at => !names.Contains($"{terms.Labels[at].Column} mean"))];
        All =
        [
            .. _ofWindow.Select(at => new DescribedFeature { Column = names[at] }),
            // Without label rules, _ofValues is empty, so this line does not run.
            .. _ofValues.Select(at => new DescribedFeature { Column = terms!.Labels[at].Column }),
            .. (terms?.Lags ?? []).SelectMany(lag =>
                terms!.Labels.Select(label => new DescribedFeature
                {
                    Column = label.Column,
                    Kind = "lag",
                    Offset = lag.TotalSeconds,
                })
            ),
        ];
    }

    /// <summary>The columns, in the order of a row's values.</summary>
    public IReadOnlyList<DescribedFeature> All { get; }

    /// <summary>The columns of the rows that these settings make.</summary>
    public static LearnedColumns Of(TelemetrySettings settings) => new(settings);

    /// <summary>A row of a window whose label is a measured value.</summary>
    /// <param name="window">All features of the window.</param>
    /// <param name="values">The window's measured values: [labels].</param>
    /// <param name="older">The measured values at each lag: [lags][labels].</param>
    public float[] Join(float[] window, double[] values, double[][] older) =>
        [
            .. NamedValues.Pick(window, _ofWindow, _samples),
            .. _ofValues.Select(at => (float)values[at]),
            .. older.SelectMany(static lag => lag).Select(static value => (float)value),
        ];
}
