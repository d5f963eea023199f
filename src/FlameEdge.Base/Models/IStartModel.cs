using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>A model that a run starts from, instead of initial values from the job's seed.</summary>
internal interface IStartModel
{
    /// <summary>Classes and features that it was made for; null if they are not known.</summary>
    DataDescription? Description { get; }

    /// <summary>Copies the parameters and then releases their bytes. Call it only once.</summary>
    /// <param name="rows">The description of the new run; null if it has none.</param>
    /// <param name="layout">The tensors of the job's model.</param>
    /// <param name="values">Receives the parameters; unchanged if they do not fit.</param>
    /// <returns>Why the parameters cannot be used; null if they were copied.</returns>
    string? CopyTo(JobSpec job, DataDescription? rows, ParameterLayout layout, Span<float> values);

    /// <summary>True if rows read by this description have the same meaning as the rows that the model learned from.</summary>
    bool Fits(DataDescription? description) =>
        Description is null
        || description is null
        || DescriptionText.Write(description).AsSpan().SequenceEqual(DescriptionText.Write(Description.ReadLike(description)));
}
