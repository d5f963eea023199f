using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>An engine that reads from a model's file which rows it takes.</summary>
internal interface IModelInputs
{
    /// <summary>The sizes of one sample, with 0 for an open size; null if the model has no such file, or the file cannot be read.</summary>
    IReadOnlyList<int>? SampleOf(ModelSpec model);

    /// <summary>What the file records about its rows; null if no run has written it, or the file cannot be read.</summary>
    DescribedFile? DescriptionOf(ModelSpec model);

    /// <summary>The classes that another tool's file lists; null if it lists none, or cannot be read.</summary>
    OutputNames? OutputsOf(ModelSpec model) => null;

    /// <summary>True if the file has its own rule for missing values, as trees and imputers do.</summary>
    bool KnowsGaps(ModelSpec model) => false;
}
