using System.Buffers;
using System.Buffers.Binary;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Federated.Hybrid;

/// <summary>
/// Encodes a member's state for another member: the length of the JSON (four bytes, little-endian), the JSON, and the values in the float32
/// format.
/// </summary>
internal static class GroupSnapshot
{
    private const int PrefixBytes = 4;

    // A verdict takes about 200 bytes, so this allows far more members than a ring can have.
    private const int LargestHead = 16 << 20;

    /// <summary>Writes a copy, because the values may change during the transfer.</summary>
    public static ReadOnlySequence<byte> Write(GroupMemberState holding, ParameterSet values)
    {
        var head = FederatedJson.Write(holding with { Blob = null }, HybridJson.Default.GroupMemberState);
        var content = new ArrayBufferWriter<byte>();
        BinaryPrimitives.WriteInt32LittleEndian(content.GetSpan(PrefixBytes), head.Length);
        content.Advance(PrefixBytes);
        content.Write(head);
        UpdateCodec.Plain.Encode(values.Layout, values.Values, content);
        return new(content.WrittenMemory);
    }

    /// <exception cref="PayloadException">The bytes are not a snapshot, or do not match their head.</exception>
    public static (GroupMemberState Holding, ParameterSet Values) Read(ReadOnlySequence<byte> snapshot, ParameterLayout layout)
    {
        var length = ReadLength(snapshot);
        var holding = FederatedJson.Read(snapshot.Slice(PrefixBytes, length).ToArray(), HybridJson.Default.GroupMemberState);
        var values = new ParameterSet(layout);
        try
        {
            UpdateCodec.Plain.Decode(snapshot.Slice(PrefixBytes + length), layout, values.Values);
        }
        catch (ModelMismatchException error)
        {
            throw new PayloadException(error.Message, error);
        }

        var isWhole = holding.Part is { } part
            ? holding.Report is not null && part.Run == holding.Terms.Run && part.Base == holding.Terms.Base && part.Samples > 0
            : values.ContentHash() == holding.Terms.Base;
        return isWhole && float.IsFinite(ParameterMath.LargestMagnitude(values.Values))
            ? (holding, values)
            : throw new PayloadException($"the received state is not a valid state of its group in round {holding.Round}");
    }

    private static int ReadLength(ReadOnlySequence<byte> snapshot)
    {
        Span<byte> prefix = stackalloc byte[PrefixBytes];
        if (snapshot.Length >= PrefixBytes)
        {
            snapshot.Slice(0, PrefixBytes).CopyTo(prefix);
            if (
                BinaryPrimitives.ReadInt32LittleEndian(prefix) is > 0 and <= LargestHead and var length
                && length <= snapshot.Length - PrefixBytes
            )
            {
                return length;
            }
        }

        throw new PayloadException("the received data is not the state of a group");
    }
}
