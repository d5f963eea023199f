using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>The model of a job's earlier run, from which the next run starts.</summary>
/// <param name="snapshot">The last round of that run (<see cref="RunSnapshot"/>).</param>
/// <exception cref="PayloadException">The content is not a snapshot.</exception>
internal sealed class StartModel(ReadOnlyMemory<byte> snapshot) : IStartModel
{
    /// <summary>An agent lists this under <c>supports</c> if its aggregators can start from such a model.</summary>
    public const string Support = "start";

    private ReadOnlyMemory<byte> _snapshot = snapshot;

    /// <inheritdoc/>
    public DataDescription? Description { get; } = RunSnapshot.OriginOf(snapshot).Description;

    /// <inheritdoc/>
    public string? CopyTo(JobSpec job, ParameterLayout layout, Span<float> values)
    {
        try
        {
            RunSnapshot.ModelOf(_snapshot, job, layout).Values.CopyTo(values);
            return null;
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            return error.Message;
        }
        finally
        {
            _snapshot = default;
        }
    }
}
