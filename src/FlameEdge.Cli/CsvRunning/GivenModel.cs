using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>The network that <c>--model</c> names.</summary>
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

    /// <summary>Reads the input of a file.</summary>
    /// <exception cref="ModelMismatchException">There is no such file.</exception>
    public static GivenModel Of(string path)
    {
        var spec = new ModelSpec { Kind = "onnx", Path = Path.GetFullPath(path) };
        return File.Exists(path)
            ? new(spec, ((IModelInputs)new OnnxEngine()).SampleOf(spec) ?? []) { Described = ModelMetadata.DescriptionOf(spec) }
            : throw new ModelMismatchException(
                $"--model {path}: the file does not exist. Name an ONNX file, or choose a built-in model with --set model.kind=KIND"
            );
    }
}
