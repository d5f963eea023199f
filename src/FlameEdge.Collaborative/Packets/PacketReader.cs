using System.Buffers.Binary;
using System.IO.Hashing;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Packets;

/// <summary>
/// Reads and validates the bytes of <see cref="PacketWriter"/>. Every count is checked against the remaining bytes before memory is
/// allocated.
/// </summary>
internal sealed partial class PacketReader : WireReader
{
    /// <summary>Rows and columns of the largest image that convolutions of a packet may take.</summary>
    internal const int MaxImageEdge = 64;

    private const int MaxLayers = 8;

    // Limits the cost of a packet to about one millisecond per row.
    private const long MaxWork = 4 << 20;
    private const int MaxScattered = 1 << 20;

    private PacketReader(ReadOnlySpan<byte> body)
        : base(body.ToArray(), Refused) { }

    /// <summary>
    /// Reads a packet of specialists, a whole model or a refresh. It skips any signature; <see cref="PacketSignature.Detach"/> returns
    /// that.
    /// </summary>
    /// <exception cref="PayloadException">The bytes are truncated, altered, of another version, or contain impossible values.</exception>
    public static (KnowledgePacket? Knowledge, ModelPacket? Model, RefreshPacket? Refresh) Read(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < 8 || bytes[0] != PacketWriter.Magic)
        {
            throw Refused("these bytes are not a knowledge packet");
        }

        if (bytes[1] != PacketWriter.Version || bytes[3] > PacketSignature.Signed)
        {
            throw Refused(
                $"version {bytes[1]} with flags {bytes[3]} is not known here, only version {PacketWriter.Version}, signed or not; update this program"
            );
        }

        var body = bytes[..^4];
        if (Crc32.HashToUInt32(body) != BinaryPrimitives.ReadUInt32LittleEndian(bytes[^4..]))
        {
            throw Refused("the checksum differs: the packet was cut or altered on its way; ask for it again");
        }

        var reader = new PacketReader(body[4..PacketSignature.EndOf(body)]);
        (KnowledgePacket? Knowledge, ModelPacket? Model, RefreshPacket? Refresh) packet = bytes[2] switch
        {
            PacketWriter.SpecialistKind => (reader.Knowledge(hasPatch: false), null, null),
            PacketWriter.PatchKind => (reader.Knowledge(hasPatch: true), null, null),
            PacketWriter.ModelKind => (null, reader.Model(), null),
            PacketWriter.RefreshKind => (null, null, reader.Refresh()),
            var kind => throw Refused($"kind {kind} is not known here"),
        };
        return reader.Left == 0 ? packet : throw Refused($"{reader.Left} bytes follow the packet's end");
    }

    /// <summary>The input contract that a packet of specialists claims, unchecked; null for other bytes.</summary>
    internal static ulong? InputContractOf(ReadOnlySpan<byte> bytes)
    {
        // The contract follows the head, the model's hash, the lineage and the cut.
        const int Place = 4 + sizeof(ulong) + sizeof(uint) + sizeof(ushort);
        return bytes.Length >= Place + sizeof(ulong) && bytes[2] == PacketWriter.SpecialistKind
            ? BinaryPrimitives.ReadUInt64LittleEndian(bytes[Place..])
            : null;
    }

    private static PayloadException Refused(string message) => new($"knowledge packet refused: {message}");

    private KnowledgePacket Knowledge(bool hasPatch)
    {
        var model = Long();
        var lineage = Int();
        var cut = Short();
        var contract = Long();
        var inputs = Count(Int(), 1, int.MaxValue, "inputs");
        var factor = Count(Byte(), 1, hasPatch ? 1 : byte.MaxValue, "as an averaging factor");
        var (created, lifetime) = Times();
        var patch = hasPatch ? Patch(inputs) : null;

        var classes = new ClassKnowledge[Count(Byte(), 1, byte.MaxValue, "classes")];
        List<int> withOffsets = [];
        for (var i = 0; i < classes.Length; i++)
        {
            classes[i] = Class(inputs, out var hasOffsets);
            withOffsets.AddRange(hasOffsets ? [i] : []);
            if (hasPatch && classes[i] is not { Scattered.Count: 1, Channels.Count: 0, Aligned: null, Range: null })
            {
                throw Fault("a class of a patch has one layer of single weights, and nothing else");
            }
        }

        Offsets(classes, withOffsets);
        return new KnowledgePacket
        {
            ModelHash = model,
            Lineage = lineage,
            Cut = cut,
            InputContract = contract,
            Inputs = inputs,
            AveragingFactor = factor,
            CreatedMilliseconds = created,
            LifetimeSeconds = lifetime,
            Patch = patch,
            Classes =
                classes.DistinctBy(knowledge => knowledge.LabelId).Count() == classes.Length
                    ? classes
                    : throw Fault("a class occurs twice"),
        };
    }

    private Patch Patch(int width)
    {
        // A tensor without changes has its length, its count and its scale.
        const int LeastTensorBytes = 4;
        var divisor = Number();
        var centres = Sparse();
        if (centres.Length != width)
        {
            throw Fault($"a patch has {centres.Length} centres for {width} outputs");
        }

        var changes = new SparseValues[Count(Varint(), 1, Left / LeastTensorBytes, "tensors")];
        for (var i = 0; i < changes.Length; i++)
        {
            changes[i] = Sparse();
        }

        var statistics = new float[Count(Varint(), 0, Left / sizeof(float), "statistics")];
        for (var i = 0; i < statistics.Length; i++)
        {
            statistics[i] = Number();
        }

        return float.IsFinite(divisor) && divisor > 0 && Array.TrueForAll(statistics, float.IsFinite)
            ? new(changes, statistics) { Divisor = divisor, Centres = centres }
            : throw Fault("a patch has statistics that are not finite, or a divisor that is not above 0");
    }

    private RefreshPacket Refresh()
    {
        var model = Long();
        var contract = Long();
        var (created, lifetime) = Times();
        var classes = new ClassRefresh[Count(Byte(), 1, byte.MaxValue, "classes")];
        for (var i = 0; i < classes.Length; i++)
        {
            classes[i] = new ClassRefresh(Long(), Long(), Claims(), Sparse());
        }

        return new RefreshPacket(
            model,
            contract,
            created,
            lifetime,
            classes.DistinctBy(refresh => refresh.LabelId).Count() == classes.Length ? classes : throw Fault("a class occurs twice")
        );
    }

    private (long CreatedMilliseconds, int LifetimeSeconds) Times()
    {
        var created = Long();
        var lifetime = Int();
        return created <= (ulong)DateTimeOffset.MaxValue.ToUnixTimeMilliseconds() / 2 && lifetime <= int.MaxValue
            ? ((long)created, (int)lifetime)
            : throw Fault($"the creation time {created} ms or the lifetime {lifetime} s is out of range");
    }

    private ModelPacket Model()
    {
        var model = Long();
        var contract = Long();
        var labels = new ulong[Count(Byte(), 1, byte.MaxValue, "classes")];
        for (var i = 0; i < labels.Length; i++)
        {
            labels[i] = Long();
        }

        var layers = new QuantizedLayer[Count(Byte(), 1, MaxLayers, "layers")];
        var inputs = Count(Int(), 1, int.MaxValue, "features");
        for (var i = 0; i < layers.Length; i++)
        {
            layers[i] = Layer(inputs, Count(Short(), 1, ushort.MaxValue, "units"));
            inputs = layers[i].Units;
        }

        return inputs == labels.Length
            ? new ModelPacket(model, contract, labels, layers)
            : throw Fault($"a model of {inputs} logits for {labels.Length} classes");
    }
}
