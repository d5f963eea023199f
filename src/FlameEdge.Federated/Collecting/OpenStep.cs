using System.Buffers;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Collecting;

/// <summary>An asynchronous step that still takes updates.</summary>
/// <param name="Updates">The updates received so far.</param>
/// <param name="Buffer">The buffer that the step fills.</param>
/// <param name="Layout">The model's layout.</param>
/// <param name="Model">The model as it is sent. It must stay unchanged after the step, because sends may continue.</param>
internal sealed record OpenStep(CollectedRound Updates, FedBuff Buffer, ParameterLayout Layout, ReadOnlySequence<byte> Model)
{
    /// <summary>A buffer for decoding one update.</summary>
    public float[] Change { get; } = new float[Layout.Length];

    public RoundTerms Terms => Updates.Terms;
}
