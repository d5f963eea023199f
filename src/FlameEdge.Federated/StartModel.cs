using System.Runtime.InteropServices;
using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>The model of a job's earlier run, from which the next run starts.</summary>
/// <param name="snapshot">The last round of that run (<see cref="RunSnapshot"/>).</param>
/// <exception cref="PayloadException">The content is not a snapshot.</exception>
internal sealed class StartModel(ReadOnlyMemory<byte> snapshot) : IStartModel
{
    private ReadOnlyMemory<byte> _snapshot = snapshot;

    /// <inheritdoc/>
    public DataDescription? Description { get; } = RunSnapshot.OriginOf(snapshot).Description;

    /// <inheritdoc/>
    public string? CopyTo(JobSpec job, DataDescription? rows, ParameterLayout layout, Span<float> values)
    {
        try
        {
            // The weights come first. The state of the optimizer that wrote them follows, and is dropped.
            var payload = RunSnapshot.ModelOf(_snapshot);
            var header = PayloadHeader.Read(new(payload));
            var kept = new float[Math.Min(header.Count, (ulong)payload.Length / sizeof(float))];
            UpdateCodec.Plain.Decode(new(payload), ParameterLayout.Opaque(header.Signature, kept.Length), kept);
            if (kept.Length < layout.Length || !(HasKnownLayout(header, job, layout) || HasAlikeModel(rows, kept, layout.Length)))
            {
                return "its tensors differ from those of the job's model";
            }

            kept.AsSpan(0, layout.Length).CopyTo(values);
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

    private static bool HasKnownLayout(PayloadHeader header, JobSpec job, ParameterLayout layout) =>
        header.Signature == layout.Signature
        || Optimizers
            .Kinds.Select(static kind => new OptimizerSpec { Kind = kind })
            .Prepend(job.Optimizer)
            .Any(optimizer => new ServerStep(job with { Optimizer = optimizer }, layout).Kept.Signature == header.Signature);

    // The signature also covers the state of a user's own optimizer, whose names are unknown here.
    // The model then needs the same inputs and outputs, and as many weights. A round's hash shows where those end.
    private bool HasAlikeModel(DataDescription? rows, float[] kept, int length)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(kept.AsSpan(0, length))));
        return kept.Length > length
            && rows is not null
            && (rows.Width, rows.Count) == (Description?.Width, Description?.Count)
            && RunSnapshot.RoundsOf(_snapshot).Any(round => round.Model == hash);
    }
}
