using System.Text;
using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Parameters.Tensors;

public class TensorFileTests
{
    private static readonly Gen<TensorHeader> s_headers = Gen.Select(
            Gen.String[Gen.Char[' ', 'ÿ'], 0, 12],
            Gen.Int[0, TensorType.All.Count - 1].Select(static index => TensorType.All[index]),
            Gen.Int[0, 3].Array[0, 3],
            static (name, type, shape) => new TensorEntry(name, type, shape)
        )
        .Array[0, 5]
        .Select(static tensors => TensorHeader.Aligned(tensors.DistinctBy(static tensor => tensor.Name)));

    [Theory]
    [InlineData("F32", "0000C03F000020C0", 1.5, -2.5)]
    [InlineData("F64", "000000000000F83F00000000000004C0", 1.5, -2.5)]
    [InlineData("F16", "003E00C1", 1.5, -2.5)]
    [InlineData("BF16", "C03F20C0", 1.5, -2.5)]
    [InlineData("I64", "0100000000010000FFFFFFFFFFFFFFFF", 1099511627777, -1)]
    [InlineData("I32", "01000100FFFFFFFF", 65537, -1)]
    [InlineData("U32", "01000100FFFFFFFF", 65537, 4294967295)]
    [InlineData("I16", "0101FFFF", 257, -1)]
    [InlineData("U16", "0101FFFF", 257, 65535)]
    [InlineData("I8", "01FF", 1, -1)]
    [InlineData("U8", "01FF", 1, 255)]
    [InlineData("BOOL", "0100", 1, 0)]
    public void Each_type_has_the_values_that_were_worked_out_by_hand(string type, string hex, double first, double second)
    {
        var stored = Convert.FromHexString(hex);
        using var file = Open($$$"""{"a":{"dtype":"{{{type}}}","shape":[2],"data_offsets":[0,{{{stored.Length}}}]}}""", stored);
        var entry = file.Header.Entries[0];
        var values = new double[2];

        file.Read<double>(entry, values);

        Assert.Equal([first, second], values);
        if (entry.Type.IsFloat)
        {
            var again = new byte[stored.Length];
            entry.Type.Encode([(float)first, (float)second], again);
            Assert.Equal(stored, again);
        }
    }

    [Theory]
    [InlineData(1.00390625f, 0x3F80)]
    [InlineData(1.005f, 0x3F81)]
    [InlineData(1.01171875f, 0x3F82)]
    public void Bfloat16_is_rounded_to_the_nearest_value_and_to_the_even_one_in_a_tie(float value, int bits)
    {
        var stored = new byte[2];

        TensorType.All.Single(static type => type.Name == "BF16").Encode([value], stored);

        Assert.Equal(bits, BitConverter.ToUInt16(stored));
    }

    [Theory]
    [InlineData("[]", 0, "not JSON that gives each tensor")]
    [InlineData("""{"a":{"dtype":"U8","shape":[1]}}""", 1, "not JSON that gives each tensor")]
    [InlineData("""{"a":{"dtype":"U8","shape":[],"data_offsets":[0,1]},"a":{"dtype":"U8","shape":[],"data_offsets":[1,2]}}""", 2, "once")]
    [InlineData("""{"a":{"dtype":"F8_E4M3","shape":[1],"data_offsets":[0,1]}}""", 1, "has the type 'F8_E4M3'")]
    [InlineData("""{"a":{"dtype":"F32","shape":[1],"data_offsets":[0,1]}}""", 1, "do not fit its shape")]
    [InlineData("""{"a":{"dtype":"U8","shape":[1],"data_offsets":[1,2]}}""", 2, "follows a gap")]
    [InlineData(
        """{"a":{"dtype":"U8","shape":[2],"data_offsets":[0,2]},"b":{"dtype":"U8","shape":[],"data_offsets":[1,2]}}""",
        2,
        "overlaps"
    )]
    [InlineData("""{"a":{"dtype":"U8","shape":[-1],"data_offsets":[1,0]}}""", 0, "negative size")]
    [InlineData("""{"a":{"dtype":"U8","shape":[65536,65536,0],"data_offsets":[0,0]}}""", 0, "more than 500000000 values")]
    [InlineData("""{"a":{"dtype":"U8","shape":[400000000],"data_offsets":[0,400000000]}}""", 3, "but it has 3")]
    [InlineData("{}", 1, "but it has 1")]
    public void A_file_that_is_not_valid_is_refused_with_the_reason(string json, int dataBytes, string reason) =>
        Assert.Contains(reason, Assert.Throws<PayloadException>(() => Open(json, new byte[dataBytes])).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(-1)]
    [InlineData(HeaderReader.MaxBytes + 1)]
    [InlineData(HeaderReader.MaxBytes)]
    public void A_length_is_checked_before_memory_is_taken_for_it(long length)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Throws<PayloadException>(() => new TensorFile(new MemoryStream([.. BitConverter.GetBytes(length), .. "{}"u8])));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
    }

    [Fact]
    public void A_written_header_is_read_again_and_each_tensor_is_aligned() =>
        s_headers
            .Seeded()
            .Sample(static header =>
            {
                using var file = new TensorFile(new MemoryStream(BytesOf(header)));

                Assert.Equal(
                    header.Entries.Select(TextOf).Order(StringComparer.Ordinal),
                    file.Header.Entries.Select(TextOf).Order(StringComparer.Ordinal)
                );
                Assert.All(header.Entries, entry => Assert.Equal(0, (header.ToBytes().Length + entry.Offset) % entry.Type.Size));
            });

    [Fact]
    public void Changed_or_cut_bytes_are_refused_or_can_be_read_whole() =>
        Gen.Select(s_headers, Gen.Int[0, 999], Gen.Byte, Gen.Bool)
            .Seeded()
            .Sample(
                static (header, place, value, isCut) =>
                {
                    var bytes = BytesOf(header);
                    bytes[place % bytes.Length] = value;
                    var fault = Record.Exception(() => ReadWhole(isCut ? bytes[..(place % bytes.Length)] : bytes));

                    Assert.True(fault is PayloadException || (fault is null && !isCut), $"{fault}");
                },
                iter: 2000
            );

    private static void ReadWhole(byte[] bytes)
    {
        using var file = new TensorFile(new MemoryStream(bytes));
        foreach (var entry in file.Header.Entries)
        {
            file.Read<float>(entry, new float[entry.Count]);
        }
    }

    private static string TextOf(TensorEntry entry) => $"{entry.Name} {entry.Type.Name} {TensorEntry.TextOf(entry.Shape)} {entry.Offset}";

    private static byte[] BytesOf(TensorHeader header) => [.. header.ToBytes(), .. new byte[header.DataBytes]];

    private static TensorFile Open(string json, byte[] data) =>
        new(new MemoryStream([.. BitConverter.GetBytes((long)json.Length), .. Encoding.ASCII.GetBytes(json), .. data]));
}
