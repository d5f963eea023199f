using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Parameters.Codecs;

/// <summary>Payloads that are packed without their zeros.</summary>
public sealed class ZeroWordsTests
{
    private static readonly UpdateCodec s_packing = UpdateCodec.Plain.WithoutZeros();
    private static readonly UpdateCodec[] s_dense = [UpdateCodec.Plain, new(new BFloat16Values()), new(new Int8Values(8))];

    private static readonly Gen<float[]> s_sparse = Gen.Select(Gen.Int[1, 300], Gen.Int[1, 20])
        .SelectMany(static drawn =>
            Gen.Select(Gen.Int[1, drawn.Item2], Gen.Float[-50f, 50f], static (one, value) => one == 1 ? value : 0f).Array[drawn.Item1]
        );

    [Fact]
    public void The_bytes_are_a_mask_and_the_words_that_are_not_zero()
    {
        var bytes = CodecCases.Encode(s_packing, [0, 1, 0, 0, 0, 0, 0, 0, 0, -2]);

        Assert.Equal("0004", Convert.ToHexStringLower(bytes[6..8]));
        Assert.Equal("02020000803f000000c0", Convert.ToHexStringLower(bytes[PayloadHeader.Bytes..]));
    }

    [Fact]
    public void Packing_changes_no_bit_and_adds_no_byte() =>
        Gen.Select(Gen.OneOf(s_dense), s_sparse, Gen.Int[1, 500])
            .Seeded()
            .Sample(
                static (dense, values, piece) =>
                {
                    var codec = dense.WithoutZeros();
                    var whole = CodecCases.Encode(dense, values);
                    var packed = CodecCases.Encode(codec, values);
                    var expected = CodecCases.Decode(dense, whole, values.Length).Select(BitConverter.SingleToInt32Bits).ToArray();
                    var found = CodecCases.Decode(codec, CodecCases.Cut(packed, piece), values.Length);

                    Assert.Equal(expected, found.Select(BitConverter.SingleToInt32Bits));
                    Assert.InRange(packed.Length, 1, whole.Length);
                },
                iter: 1000
            );

    // A stored run may hold updates of both forms.
    [Fact]
    public void A_packed_and_a_dense_payload_add_up()
    {
        float[] values = [0, 1, 0, 0, 0, 0, 0, 0, 0, -2];
        var sum = new ExactSum(values.Length, SumStep.For(100, 64));
        var added = new float[values.Length];
        foreach (var bytes in new[] { s_packing, UpdateCodec.Plain }.Select(codec => CodecCases.Encode(codec, values)))
        {
            Assert.Equal(SumRefusal.None, s_packing.Fold(new(bytes), CodecCases.LayoutOf(values.Length), 3, sum));
            s_packing.DecodeAndAdd(new(bytes), CodecCases.LayoutOf(values.Length), added);
        }

        Assert.Equal(6, sum.Weight);
        Assert.Equal([0, 2, 0, 0, 0, 0, 0, 0, 0, -4], added);
    }

    [Fact]
    public void A_channel_of_dense_values_refuses_a_packed_payload() =>
        Assert.Throws<PayloadException>(static () => CodecCases.Decode(UpdateCodec.Plain, CodecCases.Encode(s_packing, [0, 0, 1]), 3));

    [Fact]
    public void Any_bytes_are_refused_or_are_the_one_packed_form_of_their_values() =>
        Gen.Select(Gen.OneOf<byte>(0, 0, 0, 1, 2, 128).Array[0, 12], Gen.Int[0, 40])
            .Seeded()
            .Sample(
                static (packed, length) =>
                {
                    var dense = new byte[length];
                    if (Record.Exception(() => ZeroWords.Unpack(new(packed), dense)) is { } error)
                    {
                        Assert.IsType<PayloadException>(error);
                        return;
                    }

                    var again = new byte[ZeroWords.PackedLength(dense)];
                    ZeroWords.Pack(dense, again);
                    Assert.Equal(packed, again);
                },
                iter: 20_000
            );
}
