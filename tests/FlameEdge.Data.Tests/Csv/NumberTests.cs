using System.Globalization;
using CsCheck;
using FlameEdge.Data.Csv;
using FlameEdge.Models.Description;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data.Csv;

public class NumberTests
{
    [Theory]
    [InlineData("1,234.5", '.', 1234.5)]
    [InlineData("1.234,5", ',', 1234.5)]
    [InlineData("1 234 567,5", ',', 1234567.5)]
    [InlineData("1'234.5", '.', 1234.5)]
    [InlineData("12%", '.', 12)]
    [InlineData("21.5 °C", '.', 21.5)]
    [InlineData("\u22125", '.', -5)]
    [InlineData("+.5", '.', 0.5)]
    [InlineData("2.5E-3", '.', 0.0025)]
    public void Numbers_are_read_as_people_write_them(string text, char mark, double expected)
    {
        Assert.True(NumberText.TryRead(text, mark, out var value, out _));
        Assert.Equal(expected, value);
    }

    [Theory]
    [InlineData("12:30")]
    [InlineData("2025-01-05")]
    [InlineData("05.01.2025")]
    [InlineData("1,5")]
    [InlineData("1,23,456")]
    [InlineData("0,956")]
    [InlineData("1.5k")]
    [InlineData("A7")]
    [InlineData("7B2")]
    [InlineData("1/min")]
    [InlineData("Infinity")]
    [InlineData("-")]
    [InlineData("2-")]
    [InlineData(".")]
    public void Other_texts_are_no_numbers(string text) => Assert.False(NumberText.TryRead(text, '.', out _, out _));

    [Fact]
    public void Kept_numbers_have_the_bits_that_a_parser_gives()
    {
        var texts = Gen.OneOf(
            Gen.Select(Gen.Int[-99_999, 99_999_999], Gen.Int[0, 12])
                .Select((digits, decimals) => (digits / (decimal)Math.Pow(10, decimals)).ToString(CultureInfo.InvariantCulture)),
            Gen.Double[-1e9, 1e9].Select(value => value.ToString("R", CultureInfo.InvariantCulture)),
            Gen.OneOf(
                "",
                "-0",
                "-0.0",
                "0.000",
                "5.",
                ".5",
                "007",
                "-0.5",
                "123456789012345678",
                "1e-300",
                "2147483647",
                "-2147483648",
                "0.0000000001"
            )
        );
        texts
            .Array[0, 300]
            .Seeded()
            .Sample(
                cells =>
                {
                    var values = new NumberValues();
                    foreach (var cell in cells)
                    {
                        if (NumberText.TryReadPlain(cell, '.', out var digits, out var decimals))
                        {
                            values.Add(digits, decimals);
                        }
                        else
                        {
                            values.Add(NumberText.TryRead(cell, '.', out var value, out _) ? value : double.NaN);
                        }
                    }

                    var read = new double[cells.Length * 2];
                    values.Read([.. Enumerable.Range(0, cells.Length)], read, stride: 2);
                    Assert.Equal(
                        cells
                            .Select(cell => cell.Length == 0 ? double.NaN : double.Parse(cell, CultureInfo.InvariantCulture))
                            .Select(BitConverter.DoubleToInt64Bits),
                        read.Where((_, place) => place % 2 == 0).Select(BitConverter.DoubleToInt64Bits)
                    );
                },
                iter: 500
            );
    }

    [Fact]
    public void Values_of_many_chunks_are_read_in_any_order()
    {
        var values = new NumberValues();
        for (var row = 0; row < 200_000; row++)
        {
            values.Add(row, 2);
        }

        int[] rows = [199_999, 0, 65_535, 65_536, 131_072, 7];
        var read = new double[rows.Length];
        values.Read(rows, read, stride: 1);

        Assert.Equal(rows.Select(row => row / 100.0), read);
    }
}
