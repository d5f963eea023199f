using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Parameters in each codec.</summary>
internal static class CodecParsers
{
    private const int Block = 8;
    private const int MostValues = 20_000;
    private const int PieceBytes = 61;
    private const double Share = 0.25;

    public static Parser[] All() =>
        [
            Of("float32", "Float32Values", UpdateCodec.Plain),
            Of("float16", "Float16Values", new(new Float16Values())),
            Of("bfloat16", "BFloat16Values", new(new BFloat16Values())),
            Of("int8", "Int8Values", new(new Int8Values(Block))),
            Of("sign", "SignValues", new(new SignValues(Block))),
            Of("float32 without zeros", "ZeroWords", UpdateCodec.Plain.WithoutZeros()),
            Of("int8 without zeros", "ZeroWords", new UpdateCodec(new Int8Values(Block)).WithoutZeros()),
            Of("top-k", "IndexList", new(new Float32Values(), Share)),
            Of("delta, top-k and int8", "IndexList", new(new Int8Values(Block), Share, isDelta: true)),
        ];

    private static Parser Of(string name, string type, UpdateCodec codec) =>
        new(
            name,
            string.Join(
                ' ',
                new[] { type, "UpdateCodec", "PayloadHeader", "EncodedTiles" }.Select(static own => $"Parameters.Codecs.{own}")
            ),
            () => new[] { 1, 10, 70, 600 }.Select(count => Encode(codec, count)),
            input => Decode(codec, input),
            typeof(PayloadException)
        );

    private static byte[] Encode(UpdateCodec codec, int count)
    {
        var bytes = new ArrayBufferWriter<byte>();
        var layout = ParameterLayout.Of([("weight", [count], ParameterKind.Trainable)]);
        codec.Encode(layout, [.. Enumerable.Range(0, count).Select(ValueAt)], bytes);
        return bytes.WrittenSpan.ToArray();

        float ValueAt(int index) => codec.SkipsZeros && index % (3 * Block) > 2 ? 0 : MathF.Sin(index * index);
    }

    // The receiver has the model whose signature and length the payload states. Payloads arrive in pieces.
    private static void Decode(UpdateCodec codec, byte[] input)
    {
        var whole = new ReadOnlySequence<byte>(input);
        var header = PayloadHeader.Read(whole);
        var layout = ParameterLayout.Opaque(header.Signature, (int)Math.Clamp(header.Count, 1, MostValues));
        var pieces = BufferSegment.Join([.. input.Chunk(PieceBytes).Select(static piece => (ReadOnlyMemory<byte>)piece)]);
        var values = new float[layout.Length];
        Action<ReadOnlySequence<byte>>[] ways =
        [
            bytes => codec.Decode(bytes, layout, values),
            bytes => codec.DecodeAndAdd(bytes, layout, values),
            bytes => codec.Fold(bytes, layout, 1, new ExactSum(layout.Length, SumStep.For(100, 64))),
            bytes => _ = codec.KeepsError || codec.IsDelta ? null : codec.HashOfDecoded(bytes, codec.LayoutOf(bytes)),
        ];

        // Each way must reject bad bytes by itself, so the last byte of the signature chooses one.
        var choice = input[PayloadHeader.Bytes - sizeof(ulong) - 1];
        ways[choice / 2 % ways.Length](choice % 2 == 0 ? whole : pieces);
    }
}
