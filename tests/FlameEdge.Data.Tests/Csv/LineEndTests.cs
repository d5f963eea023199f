using System.Text;
using CsCheck;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Released;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>A line end means the same wherever a buffer ends, inside and outside quotes.</summary>
public class LineEndTests
{
    // Longer than the largest buffer, that of the decoder, and one more of the records.
    private const int Chars = 100_000;

    private static readonly string[] s_ends = ["\n", "\r\n", "\r", "\r\r\n"];

    public static TheoryData<string, string, char> Files =>
        [
            .. from end in s_ends
            from form in new[] { ("utf-8", ','), ("utf-16", ','), ("latin1", ','), ("utf-8", CsvRecords.Blanks) }
            select (end, form.Item1, form.Item2),
        ];

    [Theory]
    [MemberData(nameof(Files))]
    public void A_file_has_the_same_rows_at_every_offset(string end, string encoding, char separator)
    {
        var bytes = Encoding.GetEncoding(encoding);
        foreach (var rows in Shifted(end))
        {
            byte[] mark = encoding == "utf-16" ? bytes.GetPreamble() : [];
            using var text = CsvText.Open(new MemoryStream([.. mark, .. bytes.GetBytes(TextOf(rows, separator))]), "data.csv", encoding);
            RequireRows(rows, text, separator);
        }
    }

    [Fact]
    public void Mixed_line_ends_are_read_from_pieces_of_any_size() =>
        Gen.Select(
                Gen.Select(Gen.OneOf(["", .. s_ends]), Gen.Int[0, 40], Gen.OneOf(s_ends), RowOf).Array[1, 9],
                Gen.OneOf(Gen.Int[1, 4], Gen.Int[1, 5000]).Array[1, 5],
                Gen.OneOf(',', CsvRecords.Blanks)
            )
            .Seeded()
            .Sample(
                (block, pieces, separator) =>
                {
                    var rows = Repeated(block);
                    using var text = new PiecedText(TextOf(rows, separator), pieces);
                    RequireRows(rows, text, separator);
                },
                iter: 60
            );

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void The_reader_of_released_jobs_has_the_same_rows_at_every_offset(string end)
    {
        foreach (var rows in Shifted(end))
        {
            using var reader = new CsvReader(new MemoryStream(Encoding.UTF8.GetBytes(TextOf(rows, ','))), "data.csv");
            var line = 2;
            foreach (var row in rows.Skip(1))
            {
                Assert.True(reader.Read() && reader[0].SequenceEqual(row.First) && reader[1].SequenceEqual(row.Second));
                Assert.Equal(line, reader.Line);
                line += row.Lines;
            }

            Assert.False(reader.Read());
        }
    }

    [Theory]
    [InlineData("\r")]
    [InlineData("\r\r\n")]
    public void The_reader_of_released_jobs_refuses_a_single_return_on_both_sides_of_its_buffer(string end)
    {
        foreach (var length in Enumerable.Range((1 << 15) - 8, 8))
        {
            using var reader = new CsvReader(new MemoryStream(Encoding.UTF8.GetBytes($"a\n{new string('1', length)}{end}2\n")), "data.csv");
            Assert.Contains("carriage return", Assert.Throws<DatasetException>(() => reader.Read()).Message, StringComparison.Ordinal);
        }
    }

    private static Row RowOf(string inside, int digits, string end) => new(new string('7', digits + 1), $"\u00e9{inside}b", end);

    // The first row grows by one character at a time, so each byte of the others comes to each boundary.
    private static IEnumerable<Row[]> Shifted(string end)
    {
        Row[] block = [RowOf(end, 0, end), RowOf("", 0, end)];
        var rest = Repeated(block);
        return Enumerable.Range(0, Encoding.UTF8.GetByteCount(TextOf(block, ','))).Select(shift => (Row[])[RowOf("", shift, end), .. rest]);
    }

    private static Row[] Repeated(Row[] block) => [.. Enumerable.Repeat(block, Chars / TextOf(block, ',').Length).SelectMany(rows => rows)];

    private static string TextOf(Row[] rows, char separator)
    {
        var text = new StringBuilder();
        foreach (var row in rows)
        {
            var quote = row.Second.AsSpan().ContainsAny('\r', '\n') ? "\"" : "";
            text.Append(row.First).Append(separator == ',' ? ',' : ' ').Append(quote).Append(row.Second).Append(quote).Append(row.End);
        }

        return text.ToString();
    }

    private static void RequireRows(Row[] rows, TextReader text, char separator)
    {
        using var records = new CsvRecords(text, separator, "data.csv");
        var line = 1;
        foreach (var row in rows)
        {
            if (!ReadFilled(records) || records.Count != 2 || !records[0].SequenceEqual(row.First) || !records[1].SequenceEqual(row.Second))
            {
                Assert.Fail($"line {line} has the {records.Count} cells '{records.Raw(0)}' and '{records.Raw(1)}'");
            }

            if (records.Line != line)
            {
                Assert.Fail($"line {line} is called line {records.Line}");
            }

            line += row.Lines;
        }

        Assert.False(ReadFilled(records));
    }

    private static bool ReadFilled(CsvRecords records)
    {
        while (records.Read())
        {
            if (!records.IsBlank())
            {
                return true;
            }
        }

        return false;
    }

    private sealed record Row(string First, string Second, string End)
    {
        // CR CR LF is a line end and an empty line, as in Excel and Python.
        public int Lines { get; } = (Second + End).ReplaceLineEndings("\n").Count(next => next == '\n');
    }

    private sealed class PiecedText(string text, int[] pieces) : StringReader(text)
    {
        private int _reads;

        public override int Read(char[] buffer, int index, int count) =>
            base.Read(buffer, index, Math.Min(count, pieces[_reads++ % pieces.Length]));
    }
}
