using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Classifying;

/// <summary>The input of a model in a dataset with <c>features: samples</c>: each field's samples, and then the measured labels.</summary>
/// <param name="Form">The form of the dataset's rows.</param>
/// <param name="Labels">The names of the measured labels.</param>
internal sealed record RawInputs(RowForm Form, IReadOnlyList<string> Labels)
{
    /// <summary>The number of values.</summary>
    public int Length => Form.Length + Labels.Count;

    /// <summary>The inputs of a dataset; null if its rows hold features.</summary>
    public static RawInputs? Of(TelemetrySettings dataset) =>
        dataset.IsRaw
            ? new(RowForm.Of(dataset), [.. (NumberLabelRules.Of(dataset)?.Labels ?? []).Select(static label => label.Column)])
            : null;

    /// <summary>The names of the values.</summary>
    public IReadOnlyList<string> Names() => [.. Form.Values.SelectMany(field => WindowNames.OfSamples(field, Form.Samples)), .. Labels];

    /// <summary>Joins the samples and the labels of a window.</summary>
    /// <param name="isSeen">False for the index of a field whose samples are outdated.</param>
    public float[] Join(float[] samples, double[] measured, Func<int, bool> isSeen) =>
        [
            .. NamedValues.Pick(samples, [.. Form.Values.Select((_, field) => isSeen(field) ? field : -1)], Form.Samples),
            .. Labels.Select((_, label) => label < measured.Length ? (float)measured[label] : float.NaN),
        ];
}
