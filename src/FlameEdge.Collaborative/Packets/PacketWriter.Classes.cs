using FlameEdge.Collaborative.Wire;

namespace FlameEdge.Collaborative.Packets;

// Writes the part of a packet for each class.
internal static partial class PacketWriter
{
    private static void Class(WireWriter writer, ClassKnowledge knowledge)
    {
        writer.Byte(
            (byte)(
                (knowledge.Origin != 0 ? HasOrigin : 0)
                | (knowledge.Aligned is not null ? HasAligned : 0)
                | (knowledge.Channels.Count > 0 ? HasChannels : 0)
                | (knowledge.Scattered.Count > 0 ? IsScattered : 0)
                | (knowledge.Value is not null ? HasValue : 0)
                | (knowledge.Range is not null ? HasRange : 0)
                | (knowledge.Offsets.Count > 0 ? HasOffsets : 0)
            )
        );
        writer.Long(knowledge.LabelId);
        if (knowledge.Origin != 0)
        {
            writer.Long(knowledge.Origin);
        }

        Claims(writer, knowledge.Claims);
        if (knowledge.Channels.Count > 0)
        {
            Channels(writer, knowledge.Channels);
        }

        if (knowledge.Scattered.Count > 0)
        {
            Scattered(writer, knowledge.Scattered);
        }
        else
        {
            Structured(writer, knowledge);
        }

        if (knowledge.Value is { } value)
        {
            writer.Scale(value.Scale);
            writer.Values<sbyte>(value.Weights);
            writer.Number(value.Bias);
        }

        if (knowledge.Aligned is { } aligned)
        {
            Aligned(writer, aligned);
        }

        writer.Values<sbyte>(knowledge.Range ?? []);
    }

    private static void Structured(WireWriter writer, ClassKnowledge knowledge)
    {
        writer.Byte((byte)knowledge.Layers.Count);
        foreach (var (layer, units) in knowledge.Layers.Zip(knowledge.Units))
        {
            Units(writer, units);
            Layer(writer, layer);
        }

        writer.Scale(knowledge.OutputScale);
        writer.Values<sbyte>(knowledge.Output);
        writer.Number(knowledge.OutputBias);
    }

    private static void Scattered(WireWriter writer, IReadOnlyList<ScatteredLayer> layers)
    {
        writer.Byte((byte)layers.Count);
        foreach (var layer in layers)
        {
            writer.Short((ushort)layer.Units);
            Sparse(writer, layer.Values);
        }
    }

    private static void Sparse(WireWriter writer, SparseValues values)
    {
        var (places, isMask) = Places(values.Length, values.Places);
        writer.Varint((uint)values.Length);
        writer.Varint(((uint)values.Places.Count << 1) | (isMask ? 1u : 0));
        writer.Values<byte>(places);
        writer.Scale(values.Scale);
        writer.Values<sbyte>(values.Steps);
    }

    private static void Claims(WireWriter writer, KnowledgeClaims claims)
    {
        writer.Byte((byte)Math.Round(255 * Math.Clamp(claims.Auc, 0, 1)));
        writer.Byte((byte)Math.Round(255 * Math.Clamp(claims.BalancedAccuracy, 0, 1)));
        writer.Short((ushort)Math.Min(claims.Positives, ushort.MaxValue));
        writer.Short((ushort)Math.Min(claims.Negatives, ushort.MaxValue));
        var bits = new byte[claims.Rest.Count == 0 ? 0 : (claims.Rest[^1] / 8) + 1];
        foreach (var label in claims.Rest)
        {
            bits[label / 8] |= (byte)(1 << (label % 8));
        }

        writer.Byte((byte)bits.Length);
        writer.Values<byte>(bits);
    }

    private static void Channels(WireWriter writer, IReadOnlyList<QuantizedConvolution> channels)
    {
        var image = channels[0].Shape;
        writer.Short((ushort)image.Channels);
        writer.Values<byte>([(byte)image.Height, (byte)image.Width, (byte)channels.Count]);
        foreach (var (units, shape, layer) in channels)
        {
            writer.Values<byte>([(byte)shape.Window, (byte)shape.Padding, (byte)(shape.IsPooled ? 1 : 0)]);
            Units(writer, units);
            Layer(writer, layer);
        }
    }

    private static void Units(WireWriter writer, UnitChoice units)
    {
        var (places, isMask) = Places(units.Width, units.Kept);
        writer.Short((ushort)units.Width);
        writer.Short((ushort)((units.Kept.Count << 1) | (isMask ? 1 : 0)));
        writer.Values<byte>(places);
    }

    // A bitmask, or the gaps between places as varints: whichever is smaller.
    private static (byte[] Bytes, bool IsMask) Places(int length, IReadOnlyList<int> places)
    {
        var gaps = new WireWriter();
        var last = -1;
        foreach (var place in places)
        {
            gaps.Varint((uint)(place - last - 1));
            last = place;
        }

        var size = (length + 7) / 8;
        if (size > gaps.Written.Length)
        {
            return (gaps.Bytes, false);
        }

        var mask = new byte[size];
        foreach (var place in places)
        {
            mask[place / 8] |= (byte)(1 << (place % 8));
        }

        return (mask, true);
    }

    private static void Layer(WireWriter writer, QuantizedLayer layer)
    {
        for (var unit = 0; unit < layer.Units; unit++)
        {
            writer.Scale(layer.Scales[unit]);
            writer.Byte((byte)layer.Biases[unit]);
            writer.Values<sbyte>(layer.Weights.AsSpan(unit * layer.Inputs, layer.Inputs));
        }
    }

    private static void Aligned(WireWriter writer, AlignedDelta aligned)
    {
        writer.Varint((uint)aligned.Indices.Count);
        var last = -1;
        foreach (var index in aligned.Indices)
        {
            writer.Varint((uint)(index - last - 1));
            last = index;
        }

        writer.Scale(aligned.Scale);
        writer.Values<sbyte>(aligned.Deltas);
        writer.Short((ushort)aligned.Row.Length);
        writer.Scale(aligned.RowScale);
        writer.Values<sbyte>(aligned.Row);
        writer.Number(aligned.RowBias);
    }
}
