using Google.Protobuf;

namespace FlameEdge.Cli.Tests.Maps;

/// <summary>An ONNX file whose patches are the mean levels of 4 x 4 cells of a grey picture of 32 x 32 pixels.</summary>
internal static class TinyNetwork
{
    // The numbers are those of the fields in onnx.proto.
    public static byte[] Content()
    {
        byte[] weights = [.. Enumerable.Repeat(1f / 64, 64).SelectMany(BitConverter.GetBytes)];
        var mean = Message((1, 1), (1, 1), (1, 8), (1, 8), (2, 1), (8, "mean"), (9, weights));
        var pool = Message((1, "pixels"), (1, "mean"), (2, "patches"), (4, "Conv"), (5, Pair("kernel_shape")), (5, Pair("strides")));
        var graph = Message((1, pool), (2, "tiny"), (5, mean), (11, Value("pixels", 32)), (12, Value("patches", 4)));
        return Message((1, 8), (7, graph), (8, Message((2, 17))));
    }

    private static byte[] Pair(string name) => Message((1, name), (8, 8), (8, 8), (20, 7));

    private static byte[] Value(string name, int side)
    {
        var shape = Message((1, Message((2, "N"))), (1, Message((1, 1))), (1, Message((1, side))), (1, Message((1, side))));
        return Message((1, name), (2, Message((1, Message((1, 1), (2, shape))))));
    }

    private static byte[] Message(params (int Field, object Value)[] fields)
    {
        using var bytes = new MemoryStream();
        using var writer = new CodedOutputStream(bytes, leaveOpen: true);
        foreach (var (field, value) in fields)
        {
            writer.WriteTag(field, value is int ? WireFormat.WireType.Varint : WireFormat.WireType.LengthDelimited);
            if (value is int number)
            {
                writer.WriteInt32(number);
            }
            else
            {
                writer.WriteBytes(value is string text ? ByteString.CopyFromUtf8(text) : ByteString.CopyFrom((byte[])value));
            }
        }

        writer.Flush();
        return bytes.ToArray();
    }
}
