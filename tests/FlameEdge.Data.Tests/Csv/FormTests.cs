using System.Text;
using FlameEdge.Data.Csv;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Csv;

/// <summary>One small table in the forms that people, Windows and spreadsheets save it in.</summary>
public class FormTests : TemporaryFiles
{
    private const string Plain = "temperature,vibration,state\n21.5,0.25,ok\n58.75,-3.5,worn\n1021,0.125,ok\n60,4,worn\n";

    private static readonly float[] s_features = [21.5f, 0.25f, 58.75f, -3.5f, 1021, 0.125f, 60, 4];

    public static TheoryData<string, string> Forms =>
        new()
        {
            { "as it is", Plain },
            { "semicolons", Plain.Replace(',', ';') },
            { "semicolons and decimal commas", Plain.Replace(',', ';').Replace('.', ',') },
            { "tabs and decimal commas", Plain.Replace(',', '\t').Replace('.', ',') },
            { "aligned columns", "  " + Plain.Replace(",", "   ").Replace("\n", " \r\n ") },
            { "NumPy's header and blanks", "# " + Plain.Replace(',', ' ') },
            { "bars", Plain.Replace(',', '|') },
            { "the separator in a line of its own", "sep=;\n" + Plain.Replace(',', ';') },
            { "blanks after separators", Plain.Replace(",", ", ") },
            { "all in quotes", string.Concat(Plain.TrimEnd('\n').Split('\n').Select(line => $"\"{line.Replace(",", "\",\"")}\"\r\n")) },
            { "carriage returns alone", Plain.Replace('\n', '\r') },
            { "empty lines", Plain.Replace("\n", "\n\n") + " \n" },
            { "rows of separators only", Plain + ",,\n, ,\n" },
            { "two columns without a name", Plain.Replace("\n", ",,\n") },
            {
                "a separator after each row, but not in the header",
                "temperature,vibration,state\n" + Plain[(Plain.IndexOf('\n') + 1)..].Replace("\n", ",\n")
            },
            { "a title above", "Press 1 in hall 3\n\n" + Plain },
            { "a title above, filled up with separators", "Press 1 in hall 3,,\n" + Plain },
            { "comments above", "# exported by a logger\n# second line, with a comma\n" + Plain },
            { "a title above a header with units", "Press 1,,\n" + Plain.Insert(Plain.IndexOf('\n') + 1, "°C,mm/s,\n") },
            { "a title, an empty row, a header and units", "Press report,,\n,,\n" + Plain.Insert(Plain.IndexOf('\n') + 1, "°C,mm/s,\n") },
            { "lines about the export, with numbers", "Press report,,\nHall,3,\nLine,7,\n,,\n" + Plain },
            { "several titles above units", "Plant,,\nHall,,\nLine,,\nPress,,\n" + Plain.Insert(Plain.IndexOf('\n') + 1, "°C,mm/s,\n") },
            { "files joined with their headers", Plain.Replace("1021,", "temperature,vibration,state\n1021,") },
            {
                "files joined with headers and units",
                Plain.Insert(Plain.IndexOf('\n') + 1, "°C,mm/s,\n").Replace("1021,", "\"temperature\",vibration,state\n°C,mm/s,\n1021,")
            },
            { "numbers as a formula's text", Plain.Replace("21.5,", "=\"21.5\",").Replace("60,", "=\"60\",") },
            { "numbers as Excel's texts", Plain.Replace("21.5,", "'21.5,") },
            { "wide digits", Plain.Replace("21.5,", "\uFF12\uFF11\uFF0E\uFF15,") },
            { "a row of dashes for units", Plain.Insert(Plain.IndexOf('\n') + 1, "-,-,-\n") },
            { "names in capitals", Plain.Replace("temperature,vibration,state", "TEMPERATURE,VIBRATION,STATE") },
            { "a minus in brackets", Plain.Replace("-3.5", "(3.5)") },
            { "a minus behind the number", Plain.Replace("-3.5", "3.5-") },
            { "a header after a hash", "# " + Plain },
            { "units below", Plain.Insert(Plain.IndexOf('\n') + 1, "°C,mm/s,-\n") },
            {
                "units in the cells",
                Plain.Replace("21.5,", "21.5 °C,").Replace("58.75,", "58.75 °C,").Replace("1021,", "1021 °C,").Replace("60,", "60°C,")
            },
            { "a typographic minus", Plain.Replace('-', '\u2212') },
            { "thousands in groups", Plain.Replace("1021,", "\"1,021.0\",") },
            { "thousands in groups, decimal commas", Plain.Replace(',', ';').Replace('.', ',').Replace("1021;", "1.021,0;") },
            { "exponents", Plain.Replace("1021", "1.021e3") },
            {
                "R's row names",
                "\"temperature\",\"vibration\",\"state\"\n\"1\",21.5,0.25,\"ok\"\n\"2\",58.75,-3.5,\"worn\"\n\"3\",1021,0.125,\"ok\"\n\"4\",60,4,\"worn\"\n"
            },
            {
                "R's blanks as separators",
                "\"temperature\" \"vibration\" \"state\"\n\"1\" 21.5 0.25 \"ok\"\n\"2\" 58.75 -3.5 \"worn\"\n\"3\" 1021 0.125 \"ok\"\n\"4\" 60 4 \"worn\"\n"
            },
        };

    [Theory]
    [MemberData(nameof(Forms))]
    public void Every_form_gives_the_same_rows(string form, string text)
    {
        Assert.NotEmpty(form);
        Check(Source(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void Every_encoding_with_a_mark_gives_the_same_rows()
    {
        foreach (var encoding in new[] { new UTF8Encoding(true), Encoding.Unicode, Encoding.BigEndianUnicode })
        {
            Check(Source([.. encoding.GetPreamble(), .. encoding.GetBytes(Plain.Replace(',', '\t'))]));
        }
    }

    [Theory]
    [InlineData("PK\u0003\u0004 [Content_Types].xml", "an Excel workbook (.xlsx)")]
    [InlineData("PK\u0003\u0004 press.csv", "a zip archive")]
    [InlineData("PAR1\u0015", "a Parquet file and not a CSV text; export it as CSV, or use the tool flame-edge")]
    [InlineData("<!DOCTYPE html>", "a web page")]
    [InlineData("a\0,\0b\0", "UTF-16 without a byte-order mark")]
    public void A_file_of_another_kind_is_named(string start, string name) =>
        Assert.Contains(
            $"this is {(name.StartsWith("UTF", StringComparison.Ordinal) ? "a binary file, or " : "")}{name}",
            Refused(Source(Encoding.Latin1.GetBytes(start))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        "time,x,y,state\n2026,21,5,0,25,ok\n2027,21,6,0,26,worn\n",
        "data.csv:2: the line has 6 fields, the header above it has 4; where numbers have decimal commas, separate the fields with semicolons"
    )]
    [InlineData(
        "2026,21.5,ok\n2027,21.6,worn\n",
        "the header has numbers in place of names ('2026'); write the column names above the rows"
    )]
    [InlineData("0,0,ok\n0,1,ok\n", "without a header, the columns are column1 to column3")]
    [InlineData(
        "x:state\n1:ok\n2:worn\n",
        "each line is one field, such as 'x:state'; remove quotes around whole lines, or name the separator"
    )]
    [InlineData(
        "x,y,state\n1,2,ok\n# sensor replaced\n1,3,worn\n",
        "data.csv:3: the line has 1 fields, the header has 3; complete the line or remove it"
    )]
    public void What_cannot_be_read_is_refused_with_its_remedy(string text, string message) =>
        Assert.Contains(message, Refused(Source(Encoding.UTF8.GetBytes(text))), StringComparison.Ordinal);

    [Fact]
    public void A_name_that_a_spreadsheet_broke_into_lines_is_one_line()
    {
        var report = new DatasetLoader().Survey(
            ReferenceSpecs.Dataset(Source("\"temperature\r\n(°C)\",state\n21,ok\n22,worn\n"u8.ToArray()))
        );

        Assert.Equal("temperature (°C)", Assert.Single(report.Columns).Column);
    }

    [Fact]
    public void A_header_that_stands_twice_is_skipped_and_named()
    {
        var report = new DatasetLoader().Survey(ReferenceSpecs.Dataset(Source("x,state\n1,ok\nx,state\n2,worn\n"u8.ToArray())));

        Assert.Equal(["ok", "worn"], report.Classes.Select(found => found.Name));
        Assert.Contains("data.csv:3: this line repeats the header", Assert.Single(report.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void What_the_job_says_stands_above_what_the_file_looks_like()
    {
        var source = Source(Encoding.UTF8.GetBytes("1;956;ok\n2;1,956;worn\n"));

        var data = Load(
            source with
            {
                Label = "column3",
                Csv = new CsvSpec
                {
                    Separator = ';',
                    DecimalMark = ',',
                    Header = 0,
                },
            }
        );
        Assert.Equal([1, 956, 2, 1.956f], data.Features.ToArray());

        var deep = Source(Encoding.UTF8.GetBytes("a,b,state\nc,d,state\n1,2,ok\n"));
        Assert.Equal(
            ["c", "d"],
            new DatasetLoader()
                .Survey(ReferenceSpecs.Dataset(deep with { Csv = new CsvSpec { Header = 2 } }))
                .Columns.Select(column => column.Column)
        );
    }

    [Theory]
    [InlineData("0,1,2\n0,2,1\n1,0,2\n", "0")]
    [InlineData("400,410,420\n0.1,0.2,0.3\n0.2,0.1,0.4\n", "400")]
    [InlineData("10 Hz,20 Hz\n9,22\n12,18\n", "10 Hz")]
    [InlineData("5,7,state\n4,8,ok\n6,6,worn\n", "5")]
    [InlineData("5,7,ok\n4,8,ok\n6,6,worn\n", "column1")]
    [InlineData("5.5,7,rare\n4.5,8,ok\n6.5,6,worn\n", "column1")]
    [InlineData("site,2.5,10\nnorth,2.1,8.4\nsouth,4.0,12.5\n", "site")]
    [InlineData("sample,0.5,1.0,grade\ns1,0.4,2.5,fine\ns2,3.1,0.7,coarse\n", "sample")]
    [InlineData("id,0.1,0.2,0.3,0.4\na,0,0,0,0\nb,0.5,0.5,0.5,0.5\n", "id")]
    [InlineData("time,2.5,10\n2026-01-01 10:00,2,8\n2026-01-01 11:00,4,12\n", "time")]
    [InlineData("2026-01-01 10:00,7\n2026-01-01 11:00,8\n2026-01-01 12:00,6\n", "column1")]
    public void A_first_line_of_numbers_is_a_row_only_if_it_is_like_the_others(string text, string name) =>
        Assert.Equal(name, FormFinder.Find("data.csv", text, isWhole: true, new(), []).Names[0]);

    [Fact]
    public void A_job_that_names_a_cell_of_the_first_line_keeps_it_as_the_header() =>
        Assert.Equal([4f, 8, 6, 6], Load(Source("5,7,ok\n4,8,ok\n6,6,worn\n"u8.ToArray()) with { Label = "ok" }).Features.ToArray());

    [Fact]
    public void Two_blanks_around_an_empty_cell_are_no_alignment() =>
        Assert.Equal(' ', FormFinder.Find("data.csv", "a b c\n1  3\n4 5 6\n", isWhole: true, new(), []).Separator);

    private static void Check(SourceSpec source)
    {
        var data = Load(source);
        Assert.Equal(s_features, data.Features.ToArray());
        Assert.Equal([0, 1, 0, 1], data.Labels.ToArray());
    }

    private SourceSpec Source(byte[] bytes) =>
        new()
        {
            Format = "csv",
            Paths = [Write("data.csv", bytes)],
            Label = "state",
        };
}
