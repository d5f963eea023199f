using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Federated.Exchange;

/// <summary>The lower end of a channel's way down: what <see cref="ModelWriter"/> wrote, to the bit.</summary>
internal sealed class ModelReader(UpdateCodec codec)
{
    private string _heldHash = string.Empty;
    private ParameterSet? _held;
    private ParameterSet? _room;

    /// <summary>The layout of a model that this worker has no engine for; null where it comes as a change and this worker holds none.</summary>
    /// <exception cref="PayloadException">The body is no model.</exception>
    public ParameterLayout? LayoutOf(ModelHead head, ReadOnlySequence<byte> body) =>
        codec.IsDelta && head.Against is not null ? _held?.Layout : (codec.IsDelta ? UpdateCodec.Plain : codec).LayoutOf(body);

    /// <summary>Reads a model, which is the caller's to read until the next one; null where it is a change of one this worker does not hold, and it must ask for the whole.</summary>
    /// <exception cref="PayloadException">The body is no model, or not the one its head names.</exception>
    /// <exception cref="ModelMismatchException">It is another job's.</exception>
    public ParameterSet? TryRead(ModelHead head, ReadOnlySequence<byte> body, ParameterLayout layout)
    {
        if (!codec.IsDelta)
        {
            return Decode(codec, body, layout);
        }

        if (head.Against is null)
        {
            var whole = Decode(UpdateCodec.Plain, body, layout);
            return Hold(head, whole);
        }

        // A repeated request may find its change applied already.
        if (_held is null || (_heldHash != head.Base && _heldHash != head.Against))
        {
            return null;
        }

        if (_heldHash == head.Base)
        {
            return _held;
        }

        // What is half added is no version of anything: it is held again only when its hash is right.
        var changed = _held;
        _held = null;
        codec.DecodeAndAdd(body, layout, changed.Values);
        return Hold(head, changed);
    }

    private ParameterSet Decode(UpdateCodec from, ReadOnlySequence<byte> body, ParameterLayout layout)
    {
        _held = null;
        if (_room?.Layout.Signature != layout.Signature)
        {
            _room = new ParameterSet(layout);
        }

        from.Decode(body, layout, _room.Values);
        return _room;
    }

    private ParameterSet Hold(ModelHead head, ParameterSet read)
    {
        var hash = read.ContentHash();
        if (hash != head.Base)
        {
            throw new PayloadException(
                $"the model has the hash {hash[..12]}, but its head names {head.Base[..Math.Min(12, head.Base.Length)]}"
            );
        }

        _held = read;
        _heldHash = hash;
        return read;
    }
}
