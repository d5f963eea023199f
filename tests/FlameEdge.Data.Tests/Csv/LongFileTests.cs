using System.IO.Pipes;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;
using static System.FormattableString;

namespace FlameEdge.Tests.Data;

/// <summary>A long file to predict is read in parts. All of its rows decide what the cells of each part mean.</summary>
public sealed class LongFileTests : TemporaryFiles
{
    private const int Rows = 40_000;
    private const int PartRows = 1000;

    private static readonly DataDescription s_model = new()
    {
        Label = "state",
        Classes = ["ok", "worn"],
        Features = [new() { Column = "heat" }, new() { Column = "door" }],
    };

    [Fact]
    public void The_parts_have_each_row_with_its_values_cells_class_and_line()
    {
        var file = Read(static row => Invariant($"{row}.5,{row % 9},{(row % 3 == 0 ? "\"worn\"" : " ok")}"));

        var row = 0;
        foreach (var part in file.Parts(PartRows))
        {
            Assert.Equal(PartRows, part.Count);
            var numbers = part.Rows(0, part.Count).Numbers;
            foreach (var (at, cells) in part.Cells().Index())
            {
                Assert.Equal((row + 0.5f, row % 9, row % 3 == 0 ? 1 : 0), (numbers[2 * at], (int)numbers[(2 * at) + 1], part.LabelOf(at)));
                Assert.Equal([$"{row}.5", $"{row % 9}", row % 3 == 0 ? "worn" : "ok"], cells.ToArray());
                Assert.EndsWith($"new.csv:{row + 2}", part.Place(at), StringComparison.Ordinal);
                row++;
            }
        }

        Assert.Equal((Rows, Rows), (file.Count, row));
    }

    [Fact]
    public void Warnings_count_the_cells_of_all_parts()
    {
        var file = Read(static row => $"{(row is >= 1000 and < 2500 ? "broken" : row % 7)},1,{(row % 10_000 == 5 ? "cracked" : "ok")}");

        Assert.Equal(
            [
                "new.csv:1002: column 'heat' holds \"broken\"; 1500 of 40000 cells are no number and count as missing.",
                "new.csv: 4 rows of 'cracked' are not scored; the model's classes are ok, worn.",
            ],
            file.Warnings
        );
        Assert.Equal(1500, ColumnOf(file, 0).Count(float.IsNaN));
    }

    [Theory]
    [InlineData("1", 1)]
    [InlineData("5", float.NaN)]
    public void An_early_number_decides_whether_a_late_word_means_yes(string early, float late)
    {
        var file = Read(row => $"1,{(row == 0 ? early : row == Rows - 1 ? "on" : "0")},ok");

        Assert.Equal(late, ColumnOf(file, 1)[^1]);
    }

    [Fact]
    public void A_broken_last_line_is_refused_before_any_part()
    {
        var fault = Assert.Throws<DatasetException>(() => Read(static row => row == Rows - 1 ? "1,2" : "1,2,ok"));

        Assert.Contains($"new.csv:{Rows + 1}", fault.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_last_line_that_sums_up_the_others_is_found()
    {
        var file = Read(static row => $"{(row == Rows - 1 ? 2 * (Rows - 1) : 2)},1,ok");

        Assert.Equal($"new.csv:{Rows + 1}: this line sums up other rows, and is not learned or scored.", Assert.Single(file.Warnings));
    }

    [Fact]
    public void Failed_reads_of_a_measured_label_are_missing_in_their_part()
    {
        var model = s_model with
        {
            Label = null,
            Classes = [],
            SkipsFailedReads = true,
            Measured =
            [
                new()
                {
                    Column = "state",
                    Mean = 0,
                    Deviation = 1,
                },
            ],
        };

        var file = Read(static row => $"1,2,{(row is 20_500 or 39_000 ? -9999 : 20 + (row % 11))}", model);

        var labels = file.Parts(PartRows).SelectMany(static part => part.Measured!.Values.ToArray()).Index().ToList();
        Assert.Equal([20_500, 39_000], labels.Where(static label => double.IsNaN(label.Item)).Select(static label => label.Index));
        Assert.EndsWith(
            "new.csv:20502: column 'state' holds the failed read -9999; such cells count as missing: 2.",
            Assert.Single(file.Warnings),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Rows_that_are_appended_after_the_check_are_left_out()
    {
        var path = PathOf(static row => $"{row % 7},1,ok");
        var table = CsvTable.ReadOutline(new(["heat"], [], [], FindNumbers: false), columns =>
            CsvTable.Read(DataFolder.Everywhere, path, columns, new())
        );

        File.AppendAllText(path, "\n1,2");

        Assert.Equal((0, Rows), (table.HeldRows, table.Parts(777).Sum(static part => part.Count)));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(Rows)]
    public void JSON_that_is_appended_after_the_check_is_left_out(int rows)
    {
        var path = Write("new.jsonl", string.Concat(Enumerable.Repeat("{}\n{\"heat\": 1, \"door\": 2}\n", rows)));
        var file = MeasuredFile.Read(path, s_model);

        File.AppendAllText(path, "{\"heat\": 3}\n{\"heat\": 4, \"do");

        Assert.Equal(rows, file.Parts(PartRows).Sum(static part => part.Cells().Count()));
    }

    [Theory]
    [InlineData("[", ",", "]")]
    [InlineData("", "", "")]
    public void JSON_is_read_in_parts_with_a_key_that_only_its_last_row_has(string start, string between, string end)
    {
        var rows = Enumerable
            .Range(0, Rows)
            .Select(static row => $"{{\"heat\": {row},\n\"note\": \"ä\\n\\\"\"{(row == Rows - 1 ? ", \"door\": 7" : "")}}}");

        var file = MeasuredFile.Read(Write("new.json", $"{start}{string.Join($"{between}\n", rows)}{end}"), s_model);

        Assert.Equal(["heat", "note", "door"], file.Columns);
        Assert.Equal(Enumerable.Range(0, Rows).Select(static row => (float)row), ColumnOf(file, 0));
        Assert.Equal([float.NaN, 7], ColumnOf(file, 1)[^2..]);
        var last = file.Parts(PartRows).Select(static part => (part.Count, Place: part.Place(999), Note: part.Cells().Last()[1])).Last();
        Assert.Equal((PartRows, $"new.json:{(2 * Rows) - 1}", "ä\n\""), (last.Count, Path.GetFileName(last.Place), last.Note));
    }

    [Theory]
    [InlineData("{\"heat\": [1]}", "new.json:40001:10: 'heat' holds further values")]
    [InlineData(" 5 ", "new.json:40001:2: a row is expected")]
    [InlineData("{\"heat\": 1,}", "new.json:40001:12: malformed JSON")]
    [InlineData("{\"heat\": 1", "new.json:40001:11: malformed JSON")]
    public void A_broken_end_of_JSON_is_refused_with_its_place(string end, string fault)
    {
        var path = Write("new.json", string.Concat(Enumerable.Repeat("{\"heat\": 1, \"door\": 2}\n", Rows)) + end);

        Assert.Contains(fault, Assert.Throws<DatasetException>(() => MeasuredFile.Read(path, s_model)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void JSON_with_a_new_key_in_each_row_or_an_endless_text_is_refused()
    {
        var keys = Write("keys.json", string.Concat(Enumerable.Range(0, Rows).Select(static key => $"{{\"k{key}\":1}}\n")));
        var text = Write("text.json", $"{{\"heat\": \"{new string('x', 9 << 20)}");

        Assert.Contains("different keys", Assert.Throws<DatasetException>(() => JsonRows.Read(keys)).Message, StringComparison.Ordinal);
        Assert.Contains("longer than 4 MiB", Assert.Throws<DatasetException>(() => JsonRows.Read(text)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Rows)]
    [InlineData(Rows / 2)]
    public void Ascending_texts_keep_their_codes_also_when_an_earlier_one_returns(int distinct)
    {
        var path = PathOf(row => $"1,2,t{row % distinct:00000}");

        var texts = CsvTable.Read(DataFolder.Everywhere, path, new([], ["state"], [], FindNumbers: false), new()).Texts("state")!;

        Assert.Equal(Enumerable.Range(0, distinct).Select(static code => $"t{code:00000}"), texts.Distinct);
        Assert.Equal(Enumerable.Range(0, Rows).Select(row => row % distinct), Enumerable.Range(0, Rows).Select(texts.Code));
        Assert.Equal((700, 702), (Array.IndexOf(texts.Matching("t00700"), true), texts.LineOf(700)));
        string[] wanted = ["a", "t00000", "t007", $"t{distinct - 1:00000}", "z"];
        Assert.Equal([-1, 0, -1, distinct - 1, -1], wanted.Select(text => Array.IndexOf(texts.Matching(text), true)));
    }

    [Fact]
    public void A_pipe_is_refused()
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);

        var fault = Assert.Throws<DatasetException>(() => MeasuredFile.Read($"/proc/self/fd/{pipe.GetClientHandleAsString()}", s_model));

        Assert.Contains("this is a pipe", fault.Message, StringComparison.Ordinal);
    }

    private static float[] ColumnOf(IMeasuredRows file, int column) =>
        [.. file.Parts(PartRows).SelectMany(static part => part.Rows(0, part.Count).Numbers).Where((_, at) => at % 2 == column)];

    private string PathOf(Func<int, string> lineOf) =>
        Write("new.csv", string.Join('\n', Enumerable.Range(0, Rows).Select(lineOf).Prepend("heat,door,state")));

    private MeasuredFile Read(Func<int, string> lineOf, DataDescription? model = null) =>
        MeasuredFile.Read(PathOf(lineOf), model ?? s_model);
}
