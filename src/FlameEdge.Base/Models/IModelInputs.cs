using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>An engine that reads the size of a sample from a model's file.</summary>
internal interface IModelInputs
{
    /// <summary>The sizes of one sample, with 0 for an open size; null if the model has no such file, or the file cannot be read.</summary>
    IReadOnlyList<int>? SampleOf(ModelSpec model);
}
