using System.Buffers;

namespace FlameEdge.Federated.Exchange;

/// <summary>A model that is ready to be sent to workers, in the channel's codec.</summary>
/// <param name="Base">SHA-256 of the values that a worker holds after decoding. Updates start from them.</param>
/// <param name="Against">SHA-256 of the model to which the body is applied as a change; null if the body is the whole model.</param>
/// <param name="Body">The bytes that are broadcast.</param>
/// <param name="Whole">The whole model, for workers that do not hold <paramref name="Against"/>.</param>
internal sealed record OutgoingModel(string Base, string? Against, ReadOnlySequence<byte> Body, Lazy<ReadOnlySequence<byte>> Whole)
{
    /// <summary>True if the body is the model's own memory, which must not change while it may still be sent.</summary>
    public bool IsView { get; init; }

    /// <summary>
    /// Completes when the previous round is durable. No worker may get the model earlier, because its arrival announces the end of that
    /// round.
    /// </summary>
    public Task Until { get; init; } = Task.CompletedTask;

    /// <summary>Creates a model whose body is complete, not a change.</summary>
    public static OutgoingModel Complete(string hash, ReadOnlySequence<byte> body) =>
        new(hash, null, body, new Lazy<ReadOnlySequence<byte>>(body));
}
