using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>Stands for a model of the last run that cannot be read, so that the run reports why it began anew.</summary>
internal sealed class UnusableStart(string why) : IStartModel
{
    /// <inheritdoc/>
    public DataDescription? Description => null;

    /// <inheritdoc/>
    public string? CopyTo(JobSpec job, DataDescription? rows, ParameterLayout layout, Span<float> values) => why;
}
