using System.Buffers;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Federated.Exchange;

/// <summary>
/// Encodes the models that an aggregator sends. It decodes what it wrote, so both ends agree on every bit of the workers' model, even with
/// a lossy codec.
/// </summary>
/// <remarks>
/// The aggregator's own model keeps its precision. Changes that are too small for the codec thus add up, and are not lost in every round.
/// </remarks>
internal sealed class ModelWriter(UpdateCodec codec)
{
    private string _heldHash = string.Empty;
    private ArrayBufferWriter<byte>? _latest;
    private ArrayBufferWriter<byte>? _former;

    /// <summary>
    /// The model that all workers hold, if models are sent as changes; null otherwise and before the first model. Part of a checkpoint.
    /// </summary>
    public ParameterSet? Held { get; private set; }

    /// <summary>Continues from the held model of a checkpoint.</summary>
    public void Resume(ParameterSet held) => (Held, _heldHash) = (held, held.ContentHash());

    /// <summary>The next model to send, whose values have the SHA-256 <paramref name="hash"/>.</summary>
    /// <exception cref="JobFailedException">The codec cannot encode the model.</exception>
    public OutgoingModel Next(ParameterSet model, string hash)
    {
        try
        {
            return codec.IsExact ? OutgoingModel.Complete(hash, Encode(UpdateCodec.Plain, model)) with { IsView = true }
                : !codec.IsDelta ? Rounded(model)
                : Held is null ? First(model, hash)
                : Changed(model, hash, Held);
        }
        catch (PayloadException error)
        {
            throw new JobFailedException(
                $"the model cannot be sent down in codec {codec.Name}: {error.Message}. Choose bfloat16 or float32 for this channel."
            );
        }
    }

    /// <summary>
    /// Encodes <paramref name="values"/> with an exact codec. On a little-endian machine the result is a view, so the values must not
    /// change while it is used.
    /// </summary>
    public static ReadOnlySequence<byte> Encode(UpdateCodec codec, ParameterSet values)
    {
        if (ParameterBytes.IsPossible)
        {
            var header = new ArrayBufferWriter<byte>(PayloadHeader.Bytes);
            new PayloadHeader(codec.Number, values.Layout.Signature, (ulong)values.Layout.Length).Write(header);
            return ParameterBytes.After(header.WrittenMemory, values);
        }

        var output = new ArrayBufferWriter<byte>(checked((int)codec.LargestBytesOf(values.Layout.Length)));
        codec.Encode(values.Layout, values.Values, output);
        return new ReadOnlySequence<byte>(output.WrittenMemory);
    }

    private OutgoingModel Rounded(ParameterSet model)
    {
        var body = Write(model.Layout.Length, output => codec.Encode(model.Layout, model.Values, output));
        return OutgoingModel.Complete(codec.HashOfDecoded(body, model.Layout), body);
    }

    // Sends the held copy, so that the aggregator can change the model at once. A worker that lacks part of it when the next version is
    // sent requests that version.
    private OutgoingModel First(ParameterSet model, string hash)
    {
        Held = model.Clone();
        _heldHash = hash;
        return OutgoingModel.Complete(_heldHash, Encode(UpdateCodec.Plain, Held));
    }

    private OutgoingModel Changed(ParameterSet model, string hash, ParameterSet held)
    {
        var body = Write(model.Layout.Length, output => codec.EncodeChange(model.Layout, held.Values, model.Values, output));
        var against = _heldHash;

        // If the change has lost nothing, as with trees, a comparison saves a second hash.
        _heldHash = MemoryMarshal.AsBytes(held.Values).SequenceEqual(MemoryMarshal.AsBytes(model.Values)) ? hash : held.ContentHash();
        return new OutgoingModel(_heldHash, against, body, new Lazy<ReadOnlySequence<byte>>(() => Encode(UpdateCodec.Plain, held.Clone())));
    }

    // Alternates two buffers: the previous body may still be in transfer, but the one before it is not.
    private ReadOnlySequence<byte> Write(int length, Action<IBufferWriter<byte>> write)
    {
        (_latest, _former) = (_former ?? new ArrayBufferWriter<byte>(checked((int)codec.LargestBytesOf(length))), _latest);
        _latest.ResetWrittenCount();
        write(_latest);
        return new ReadOnlySequence<byte>(_latest.WrittenMemory);
    }
}
