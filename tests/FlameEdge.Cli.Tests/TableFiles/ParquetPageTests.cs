using System.Globalization;
using CsCheck;
using FlameEdge.Cli.TableFiles;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using Parquet;

namespace FlameEdge.Cli.Tests.TableFiles;

/// <summary>Files of <c>OtherWriter/make.py</c> have the same rows in both page versions, and with each compression.</summary>
public sealed class ParquetPageTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("v1-snappy")]
    [InlineData("v1-rle")]
    [InlineData("v2-none")]
    [InlineData("v2-snappy")]
    [InlineData("v2-gzip")]
    [InlineData("v2-zstd")]
    [InlineData("v2-brotli")]
    [InlineData("v2-lz4")]
    public void Each_cell_has_the_value_that_was_written(string name)
    {
        var rows = Enumerable
            .Range(0, 300)
            .Select(static row =>
                new object?[]
                {
                    row % 3 == 0,
                    row % 7 == 3 || row is >= 128 and < 192 ? null : row is >= 40 and < 250,
                    row % 11 == 0 || row % 5 == 0 ? null : row % 2 == 1,
                    row % 13 == 0 ? null : row - 20,
                    row % 17 == 0 ? null : row % 9 / 4.0,
                    row % 19 == 0 ? null : $"s{row % 4}",
                }
            )
            .Select(static cells => string.Join(',', cells.Select(static cell => Convert.ToString(cell, CultureInfo.InvariantCulture))));

        Assert.Equal($"third,trip,motor.on,count,oil,state\n{string.Join('\n', rows)}\n", TextOf(PathOf(name)), ignoreCase: true);
    }

    [Fact]
    public void A_column_that_contradicts_its_statistics_is_refused()
    {
        var bytes = File.ReadAllBytes(PathOf("v2-none"));

        // The least count is in the column's dictionary, before any statistics.
        BitConverter.GetBytes(-99L).CopyTo(bytes.AsSpan(bytes.AsSpan().IndexOf(BitConverter.GetBytes(-19L))));
        File.WriteAllBytes(_folder["a.parquet"], bytes);

        Assert.Contains(
            "column 'count'",
            Assert.Throws<DatasetException>(() => TextOf(_folder["a.parquet"])).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Damaged_pages_of_truth_values_give_all_rows_or_a_refusal()
    {
        var sound = await File.ReadAllBytesAsync(PathOf("v2-none"), TestContext.Current.CancellationToken);
        await using var reader = await ParquetReader.CreateAsync(
            PathOf("v2-none"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var end = (int)(reader.Metadata?.RowGroups[0].Columns[2].MetaData?.DataPageOffset ?? 0);

        Gen.Select(Gen.Int[4, end], Gen.Byte)
            .Seeded()
            .Sample(
                (at, value) =>
                {
                    File.WriteAllBytes(_folder["a.parquet"], [.. sound[..at], value, .. sound[(at + 1)..]]);
                    var error = Record.Exception(() => Assert.Equal(301, TextOf(_folder["a.parquet"]).Count('\n')));
                    Assert.True(error is null or DatasetException, $"{error}");
                },
                iter: 200,
                threads: 1
            );
    }

    // Encodings.md of the format packs the numbers 0 to 7 with three bits each into these bytes.
    [Fact]
    public void Packed_numbers_are_read_as_the_format_describes_them()
    {
        var numbers = new int[8];
        BitRuns.Decode([0b11, 0b1000_1000, 0b1100_0110, 0b1111_1010], bits: 3, numbers);
        Assert.Equal([0, 1, 2, 3, 4, 5, 6, 7], numbers);
    }

    [Fact]
    public void Runs_give_the_numbers_that_were_encoded_and_a_cut_is_refused() =>
        Gen.Select(Gen.Int[1, 8], Gen.Select(Gen.Bool, Gen.Int[1, 100]).Array[1, 6], Gen.Int)
            .Seeded()
            .Sample(
                static (bits, runs, seed) =>
                {
                    var (bytes, numbers) = Encode(bits, runs, new(seed));
                    var read = new int[numbers.Count];

                    BitRuns.Decode(bytes, bits, read);

                    Assert.Equal(numbers, read);
                    Assert.Throws<InvalidDataException>(() => BitRuns.Decode(bytes.AsSpan(..^1), bits, read));
                },
                iter: 300,
                threads: 1
            );

    [Fact]
    public void Any_bytes_give_numbers_of_their_width_or_a_refusal() =>
        Gen.Select(Gen.Byte.Array[0, 20], Gen.Int[1, 8], Gen.Int[0, 100])
            .Seeded()
            .Sample(
                static (bytes, bits, count) =>
                {
                    var numbers = new int[count];
                    Assert.True(Record.Exception(() => BitRuns.Decode(bytes, bits, numbers)) is null or InvalidDataException);
                    Assert.All(numbers, number => Assert.InRange(number, 0, (1 << bits) - 1));
                },
                iter: 1000,
                threads: 1
            );

    private static (byte[] Bytes, List<int> Numbers) Encode(int bits, (bool IsPacked, int Length)[] runs, Random random)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        List<int> numbers = [];
        foreach (var (isPacked, length) in runs)
        {
            writer.Write7BitEncodedInt((length << 1) | (isPacked ? 1 : 0));
            int[] drawn = [.. Enumerable.Range(0, isPacked ? 8 * length : 1).Select(_ => random.Next(1 << bits))];
            numbers.AddRange(isPacked ? drawn : Enumerable.Repeat(drawn[0], length));
            foreach (var eight in drawn.SelectMany(number => Enumerable.Range(0, bits).Select(bit => (number >> bit) & 1)).Chunk(8))
            {
                writer.Write((byte)eight.Select(static (bit, place) => bit << place).Sum());
            }
        }

        return (stream.ToArray(), numbers);
    }

    private static string PathOf(string name) => Path.Combine(AppContext.BaseDirectory, "TableFiles", "OtherWriter", $"{name}.parquet");

    private static string TextOf(string path)
    {
        using var file = File.OpenHandle(path);
        using var table = TableFormats.Convert(file, path);
        using var reader = new StreamReader(table.Open());
        return reader.ReadToEnd();
    }
}
