using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Packets;

// Reads the part of a packet for each class.
internal sealed partial class PacketReader
{
    private ClassKnowledge Class(int inputs, out bool hasOffsets)
    {
        var flags = Byte();
        hasOffsets = (flags & PacketWriter.HasOffsets) != 0;
        if (
            flags
            > (
                PacketWriter.HasOrigin
                | PacketWriter.HasAligned
                | PacketWriter.HasChannels
                | PacketWriter.IsScattered
                | PacketWriter.HasValue
                | PacketWriter.HasRange
                | PacketWriter.HasOffsets
            )
        )
        {
            throw Fault($"flags {flags} of a class are not known here");
        }

        var label = Long();
        var origin = (flags & PacketWriter.HasOrigin) != 0 ? Long() : 0;
        var claims = Claims();
        var channels = (flags & PacketWriter.HasChannels) != 0 ? Channels(inputs) : [];
        if (channels is [.., { Shape: var shape } highest])
        {
            inputs = highest.Layer.Units * shape.PooledHigh * shape.PooledWide;
        }

        var knowledge = (flags & PacketWriter.IsScattered) != 0 ? Scattered(inputs) : Structured(inputs);
        return knowledge with
        {
            LabelId = label,
            Origin = origin,
            Claims = claims,
            Channels = channels,
            Value = (flags & PacketWriter.HasValue) != 0 ? Value(knowledge.Layers) : null,
            Aligned = (flags & PacketWriter.HasAligned) != 0 ? Aligned() : null,
            Range = (flags & PacketWriter.HasRange) != 0 ? Signed(2 * inputs) : null,
        };
    }

    // The offsets follow all classes, because they share their label ids.
    private void Offsets(ClassKnowledge[] classes, List<int> withOffsets)
    {
        var labels = new ulong[withOffsets.Count == 0 ? 0 : Count(Byte(), 1, MeanOffset.MaxClasses, "classes with offsets")];
        for (var i = 0; i < labels.Length; i++)
        {
            labels[i] = Long() is var label && !labels.AsSpan(0, i).Contains(label) ? label : throw Fault("an offset occurs twice");
        }

        foreach (var at in withOffsets)
        {
            var width = Count((uint)classes[at].OffsetWidth, 1, SpecialistUnits.MaxWidth, "units with offsets");
            var offsets = new MeanOffset[labels.Length];
            for (var i = 0; i < offsets.Length; i++)
            {
                offsets[i] = new(labels[i], Scale(), Signed(width));
            }

            classes[at] = classes[at] with { Offsets = offsets, InputOffsets = InputOffsets(labels, classes[at].InputWidth) };
        }
    }

    private MeanOffset[] InputOffsets(ulong[] labels, int inputs)
    {
        var offsets = new MeanOffset[Count(Byte(), 0, inputs <= SpecialistUnits.MaxWidth ? labels.Length : 0, "offsets of inputs")];
        for (var i = 0; i < offsets.Length; i++)
        {
            offsets[i] = new(labels[Count(Byte(), 0, labels.Length - 1, "as the class of an offset")], Scale(), Signed(inputs));
        }

        return offsets.DistinctBy(static offset => offset.LabelId).Count() == offsets.Length
            ? offsets
            : throw Fault("an offset occurs twice");
    }

    private ValueOutput Value(IReadOnlyList<QuantizedLayer> layers) =>
        layers.Count > 0
            ? new ValueOutput(Scale(), Signed(layers[^1].Units), Finite(Number()))
            : throw Fault("a region's value needs whole units, but the packet has single weights");

    private ClassKnowledge Structured(int inputs)
    {
        var layers = new QuantizedLayer[Count(Byte(), 1, MaxLayers, "layers")];
        var units = new UnitChoice[layers.Length];
        for (var i = 0; i < layers.Length; i++)
        {
            units[i] = Units();
            layers[i] = Layer(i > 0 ? layers[i - 1].Units : inputs, units[i].Kept.Count);
        }

        var scale = Scale();
        var output = Signed(layers[^1].Units);
        return Knowledge(units, layers) with { OutputScale = scale, Output = output, OutputBias = Finite(Number()) };
    }

    private ClassKnowledge Scattered(int inputs)
    {
        var layers = new ScatteredLayer[Count(Byte(), 1, MaxLayers, "layers")];
        var size = 0L;
        for (var i = 0; i < layers.Length; i++)
        {
            var width = i < layers.Length - 1 ? Count(Short(), 1, ushort.MaxValue, "units") : Count(Short(), 1, 1, "outputs");
            size += width * (inputs + 1L);
            layers[i] =
                size <= MaxScattered
                    ? new ScatteredLayer(inputs, Sparse())
                    : throw Fault($"single weights of a network of {size} parameters, more than {MaxScattered}");
            if (layers[i].Values.Length != width * (inputs + 1))
            {
                throw Fault($"a layer of {width} units with {inputs} inputs cannot have {layers[i].Values.Length} parameters");
            }

            inputs = width;
        }

        return Knowledge([], []) with
        {
            Scattered = layers,
        };
    }

    private static ClassKnowledge Knowledge(UnitChoice[] units, QuantizedLayer[] layers) =>
        new()
        {
            LabelId = 0,
            Claims = new KnowledgeClaims(0, 0, 0, 0, []),
            Units = units,
            Layers = layers,
            OutputScale = Half.Zero,
            Output = [],
            OutputBias = 0,
        };

    private SparseValues Sparse()
    {
        var length = Count(Varint(), 0, int.MaxValue - 8, "values");
        var word = Varint();
        var places = Places(length, Count(word >> 1, 0, Math.Min(length, Left), "places"), isMask: (word & 1) == 1);
        return new SparseValues(length, places, Scale(), Signed(places.Length));
    }

    private KnowledgeClaims Claims()
    {
        var auc = Byte() / 255.0;
        var balanced = Byte() / 255.0;
        var positives = Short();
        var negatives = Short();
        var bits = Take(Byte());
        List<int> rest = [];
        for (var i = 0; i < 8 * bits.Length; i++)
        {
            if ((bits[i / 8] & (1 << (i % 8))) != 0)
            {
                rest.Add(i);
            }
        }

        return new KnowledgeClaims(auc, balanced, positives, negatives, rest);
    }

    private QuantizedConvolution[] Channels(int inputs)
    {
        int channels = Short();
        var height = Count(Byte(), 1, MaxImageEdge, "rows of an image");
        var width = Count(Byte(), 1, MaxImageEdge, "columns of an image");
        if ((long)channels * height * width != inputs)
        {
            throw Fault($"an image of {channels} x {height} x {width} is not the {inputs} values it takes");
        }

        var layers = new QuantizedConvolution[Count(Byte(), 1, MaxLayers, "convolutions")];
        var work = 0L;
        for (var i = 0; i < layers.Length; i++)
        {
            var shape = new Convolution(channels, height, width, Byte(), Byte(), Count(Byte(), 0, 1, "as a mark of pooling") == 1);
            if (shape.Window == 0 || shape.Padding >= shape.Window || shape.PooledHigh < 1 || shape.PooledWide < 1)
            {
                throw Fault($"a window of {shape.Window} with padding {shape.Padding} does not fit an image of {height} x {width}");
            }

            var units = Units();
            var fanIn = (long)channels * shape.Window * shape.Window;
            work += units.Kept.Count * fanIn * shape.High * shape.Wide;
            if (work > MaxWork)
            {
                throw Fault($"its convolutions cost {work} multiplications a row, more than {MaxWork}");
            }

            layers[i] = new QuantizedConvolution(units, shape, Layer((int)fanIn, units.Kept.Count));
            channels = units.Kept.Count;
            height = shape.PooledHigh;
            width = shape.PooledWide;
        }

        return layers;
    }

    private UnitChoice Units()
    {
        var width = Count(Short(), 1, ushort.MaxValue, "units of a layer");
        int word = Short();
        return new UnitChoice(
            width,
            Places(width, Count((uint)word >> 1, 1, Math.Min(width, Left * 8L), "kept units"), isMask: (word & 1) == 1)
        );
    }

    // A mask has one bit for each position, and gaps have at least one byte for each value. So the remaining bytes limit both.
    private int[] Places(int length, int count, bool isMask)
    {
        var mask = isMask ? Take((length + 7) / 8) : [];
        var places = new int[isMask || count <= Left ? count : throw Fault($"{count} places do not fit into {Left} bytes")];
        var last = -1;
        for (var i = 0; i < places.Length; i++)
        {
            places[i] = last = isMask ? NextBit(mask, last, length) : Next(last, length);
        }

        return !isMask || BitCount(mask) == count ? places : throw Fault("a mask does not fit its count");
    }

    private static int BitCount(ReadOnlySpan<byte> mask)
    {
        var count = 0;
        foreach (var bits in mask)
        {
            count += System.Numerics.BitOperations.PopCount(bits);
        }

        return count;
    }

    private int NextBit(ReadOnlySpan<byte> mask, int last, int length)
    {
        for (var place = last + 1; place < length; place++)
        {
            if ((mask[place / 8] & (1 << (place % 8))) != 0)
            {
                return place;
            }
        }

        throw Fault("a mask does not fit its count");
    }

    private QuantizedLayer Layer(int inputs, int units)
    {
        if ((long)units * (inputs + 3L) > Left)
        {
            throw Fault($"a layer of {units} units with {inputs} inputs does not fit into the {Left} bytes that are left");
        }

        var scales = new Half[units];
        var biases = new sbyte[units];
        var weights = new sbyte[units * inputs];
        for (var unit = 0; unit < units; unit++)
        {
            scales[unit] = Scale();
            biases[unit] = (sbyte)Byte();
            MemoryMarshal.Cast<byte, sbyte>(Take(inputs)).CopyTo(weights.AsSpan(unit * inputs));
        }

        return new QuantizedLayer(inputs, scales, biases, weights);
    }

    private AlignedDelta Aligned()
    {
        var indices = new int[Count(Varint(), 0, Left, "deltas")];
        var last = -1;
        for (var i = 0; i < indices.Length; i++)
        {
            indices[i] = last = Next(last, int.MaxValue);
        }

        var scale = Scale();
        var deltas = Signed(indices.Length);
        int width = Short();
        var rowScale = Scale();
        return new AlignedDelta(indices, scale, deltas, rowScale, Signed(width), Finite(Number()));
    }
}
