using System.Globalization;
using System.Text;
using CsCheck;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>A file that can be learned can be predicted.</summary>
public class LearnedFormTests : TemporaryFiles
{
    private static readonly Encoding[] s_encodings = [new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode, Encoding.Latin1];

    [Fact]
    public void A_model_reads_new_rows_in_the_form_of_its_files_and_in_the_plain_one() =>
        Gen.Select(
                Gen.OneOf(",", ", ", ";", "\t", "|", " ", "   ", "~"),
                Gen.OneOf("", "#log", "names", "#log,names", "names,units", "groups,names"),
                Gen.OneOf(s_encodings),
                Gen.Bool.Array[4],
                Gen.Int[1, 6],
                Gen.Int
            )
            .Seeded()
            .Sample(
                (separator, head, encoding, flags, count, seed) =>
                {
                    var form = new Form(separator, head, flags[0] && separator[0] != ',', flags[1], flags[2] ? "\r\n" : "\n");
                    var random = new Random(seed);
                    float[] values = [.. Enumerable.Range(0, 2 * (30 + count)).Select(_ => random.Next(-400, 400) / 4f)];
                    var csv = flags[3] || separator == "~" || head == "groups,names" ? form.Stated : new();
                    var named = encoding.Equals(Encoding.Latin1) ? "latin1" : null;
                    var model = Learn(Bytes(form.Text(values[..60])), form.Names[^1], csv with { Encoding = named });

                    Assert.Equal(30, model.Rows);
                    Assert.Equal(values[60..], Read(Bytes(form.Text(values[60..])), model, named));
                    var plain = $"{string.Join(',', form.Names)}\n{new Form(",", "", false, false, "\n").Text(values[60..])}";
                    Assert.Equal(values[60..], Read(Bytes(plain), model, named));

                    byte[] Bytes(string text) => [.. encoding.GetPreamble(), .. encoding.GetBytes(text)];
                },
                iter: 300,
                threads: 1
            );

    [Theory]
    [MemberData(nameof(FormTests.Forms), MemberType = typeof(FormTests))]
    public void A_model_reads_every_form_that_people_save(string form, string text)
    {
        var file = Encoding.UTF8.GetBytes(text);

        Assert.NotEmpty(form);
        Assert.Equal([21.5f, 0.25f, 58.75f, -3.5f, 1021, 0.125f, 60, 4], Read(file, Learn(file, "state", new())));
    }

    [Fact]
    public void The_stated_decimal_mark_decides_numbers_with_two_readings()
    {
        var file = "x;state\n1,956;ok\n2,125;worn\n"u8.ToArray();

        Assert.Equal([1.956f, 2.125f], Read(file, Learn(file, "state", new() { DecimalMark = ',' })));
    }

    [Fact]
    public void Columns_without_names_must_keep_their_places()
    {
        var model = Learn("ok,5,7\nok,4,8\nworn,6,6\n"u8.ToArray(), "column1", new());

        Assert.Contains(
            "'column3'",
            Assert.Throws<DatasetException>(() => Read("5,7\n"u8.ToArray(), model)).Message,
            StringComparison.Ordinal
        );
        Assert.Equal([5f, 7], Read("?,5,7\n"u8.ToArray(), model));
    }

    private DataDescription Learn(byte[] file, string label, CsvSpec csv)
    {
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [Write($"{Guid.NewGuid()}.csv", file)],
            Label = label,
            Csv = csv,
        };
        var report = DescriptionText.ReadReport(DescriptionText.Write(new DatasetLoader().Survey(ReferenceSpecs.Dataset(source))));
        return DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([report])));
    }

    private float[] Read(byte[] file, DataDescription model, string? encoding = null)
    {
        var rows = MeasuredFile.Read(Write("new.csv", file), model, new() { Encoding = encoding });
        Assert.Equal(rows.Count, rows.Cells().Count());
        return rows.Rows(0, rows.Count).Numbers;
    }

    private sealed record Form(string Separator, string Head, bool HasCommas, bool HasQuotes, string End)
    {
        public string[] Names => Stated.Header == 0 ? ["column1", "column2", "column3"] : ["heat", "load", "state"];

        public CsvSpec Stated =>
            new()
            {
                Separator = Separator == "   " ? null : Separator[0],
                DecimalMark = HasCommas ? ',' : '.',
                Header = Array.IndexOf(Head.Split(','), "names") + 1,
            };

        public string Text(float[] values)
        {
            var head = Head.Split(',', StringSplitOptions.RemoveEmptyEntries)
                .Select(line =>
                    line switch
                    {
                        "names" => Line(Names),
                        "units" => Line("°C", "kW", "-"),
                        "groups" => Line("motor", "motor", "result"),
                        _ => line + End,
                    }
                );
            return string.Concat(
                head.Concat(values.Chunk(2).Select((row, at) => Line(Cell(row[0]), Cell(row[1]), at % 2 == 0 ? "ok" : "worn")))
            );
        }

        private string Cell(float value) => value.ToString("0.00", CultureInfo.InvariantCulture).Replace('.', HasCommas ? ',' : '.');

        private string Line(params string[] cells) => string.Join(Separator, cells.Select(cell => HasQuotes ? $"\"{cell}\"" : cell)) + End;
    }
}
