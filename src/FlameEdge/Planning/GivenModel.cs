using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>A network that the user has named.</summary>
/// <param name="Sample">The sizes of one sample, with 0 for an open size; empty if the file states none.</param>
internal sealed record GivenModel(ModelSpec Spec, IReadOnlyList<int> Sample)
{
    /// <summary>True if the network takes [columns, samples] or [samples, columns].</summary>
    public bool TakesWindows => Sample.Count == 2;

    /// <summary>What the file records about its rows; null if no run has written it.</summary>
    public DescribedFile? Described { get; init; }

    /// <summary>The windows that the network has learned from, if they were cut from files or hold raw samples.</summary>
    public DescribedWindow? Window => Described?.Description.Window is { Features: not null } window ? window : null;

    /// <summary>What the network has learned to predict, as <c>--predict</c> names it; null for classes.</summary>
    public string? Predict =>
        Described?.Description switch
        {
            { PredictsInput: true } => "input",
            { Measured: [{ IsClass: false }, ..] } => "number",
            _ => null,
        };

    /// <summary>Reads the input of an ONNX file that exists.</summary>
    public static GivenModel Of(ModelSpec spec) =>
        new(spec, ((IModelInputs)new OnnxEngine()).SampleOf(spec) ?? []) { Described = ModelMetadata.DescriptionOf(spec) };
}
