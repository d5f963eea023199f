using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>A model that a run starts from in place of one from the job's seed.</summary>
internal interface IStartModel
{
    /// <summary>Classes and features that it was made for; null if they are not known.</summary>
    DataDescription? Description { get; }

    /// <summary>Copies the parameters, once: then their bytes are given up.</summary>
    /// <param name="job">The job.</param>
    /// <param name="layout">Its model's tensors.</param>
    /// <param name="values">Takes them; unchanged where they do not fit.</param>
    /// <returns>Why they cannot be used; null if they are copied.</returns>
    string? CopyTo(JobSpec job, ParameterLayout layout, Span<float> values);

    /// <summary>True if rows by this description mean the same to the model as those that it has learned.</summary>
    bool Fits(DataDescription? description) =>
        Description is null
        || description is null
        || DescriptionText.Write(description).AsSpan().SequenceEqual(DescriptionText.Write(Description.ReadLike(description)));
}
