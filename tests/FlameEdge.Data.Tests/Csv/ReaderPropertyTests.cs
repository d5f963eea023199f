using System.Globalization;
using System.Text;
using CsCheck;
using FlameEdge.Data.Csv;
using FlameEdge.Models.Description;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>What is written is read again, whatever it is.</summary>
public class ReaderPropertyTests
{
    private const string Seed = "0000KfQ2_M34";

    private static readonly Encoding[] s_encodings =
    [
        new UTF8Encoding(false),
        new UTF8Encoding(true),
        Encoding.Unicode,
        Encoding.BigEndianUnicode,
    ];

    [Fact]
    public void Cells_are_read_as_they_were_quoted() =>
        Gen.Select(Gen.Int[2, 5], Gen.Char["a1 ,;\"\n\u00e9"].Array[0, 6].Select(cell => new string(cell)).Array[1, 30], Gen.Char[",;\t|"])
            .Seeded()
            .Sample(
                (width, cells, separator) =>
                {
                    string[][] rows = [.. cells.Chunk(width).Where(row => row.Length == width)];
                    var text = string.Concat(
                        rows.Select(row => string.Join(separator, row.Select(cell => Quoted(cell, separator))) + "\r\n")
                    );
                    using var records = new CsvRecords(new StringReader(text), separator, "data.csv");
                    var line = 1;
                    foreach (var row in rows)
                    {
                        Assert.True(records.Read());
                        Assert.Equal(
                            row.Select(cell => cell.Trim()),
                            Enumerable.Range(0, records.Count).Select(column => records[column].ToString())
                        );
                        Assert.Equal(line, records.Line);
                        line += 1 + row.Sum(cell => cell.Count(next => next == '\n'));
                    }

                    Assert.False(records.Read());
                },
                seed: Seed,
                iter: 500
            );

    [Fact]
    public void Text_is_decoded_in_pieces_of_any_size() =>
        Gen.Select(Gen.OneOf("a", "\u00e9", "\u20ac", "\U0001F600", "\n").Array[1, 60], Gen.OneOf(s_encodings), Gen.Int[1, 5])
            .Seeded()
            .Sample(
                (characters, encoding, size) =>
                {
                    var expected = string.Concat(characters);
                    using var text = CsvText.Open(
                        new MemoryStream([.. encoding.GetPreamble(), .. encoding.GetBytes(expected)]),
                        "data.csv",
                        null
                    );
                    var read = new StringBuilder();
                    var piece = new char[size];
                    while (text.Read(piece) is > 0 and var count)
                    {
                        read.Append(piece, 0, count);
                    }

                    Assert.Equal(expected, read.ToString());
                },
                seed: Seed,
                iter: 500
            );

    [Fact]
    public void Numbers_in_groups_with_either_mark_a_sign_and_a_unit_are_read_exactly() =>
        Gen.Select(
                Gen.Long[-999_999_999_999, 999_999_999_999],
                Gen.Int[0, 4],
                Gen.Bool,
                Gen.OneOf("", "%", " \u00b0C", " mm/s"),
                Gen.OneOf("-{0}", "\u2212{0}", "({0})", "{0}-")
            )
            .Seeded()
            .Sample(
                (digits, decimals, hasComma, unit, sign) =>
                {
                    if (decimals == 0 && sign == "{0}-")
                    {
                        sign = "-{0}";
                    }
                    // 2- may be a grade.
                    var value = digits / (decimal)Math.Pow(10, decimals);
                    var format = new NumberFormatInfo
                    {
                        NumberDecimalSeparator = hasComma ? "," : ".",
                        NumberGroupSeparator = hasComma ? "." : ",",
                    };
                    var size = Math.Abs(value).ToString($"N{decimals}", format);
                    var text =
                        value >= 0 ? size + unit
                        : sign.EndsWith("{0}", StringComparison.Ordinal) ? sign.Replace("{0}", size, StringComparison.Ordinal) + unit
                        : sign.Replace("{0}", size, StringComparison.Ordinal);

                    Assert.True(NumberText.TryRead(text, hasComma ? ',' : '.', out var read, out _), text);
                    Assert.Equal((double)value, read);
                },
                seed: Seed,
                iter: 1000
            );

    private static string Quoted(string cell, char separator) =>
        cell.AsSpan().ContainsAny(separator, '"', '\n') ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\"" : cell;
}
