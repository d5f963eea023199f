namespace FlameEdge.Cli.Tests.Run;

/// <summary>What <c>run</c> makes of a label's values, and how it helps to name one.</summary>
[Trait("group", "all")]
public sealed class LabelChoiceTests : IDisposable
{
    private readonly OwnFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("0|1", "0|1")]
    [InlineData("-1|1", "-1|1")]
    [InlineData("100|20|3000", "20|100|3000")]
    [InlineData("90 bar|130 bar", "130 bar|90 bar")]
    [InlineData("yes|no", "no|yes")]
    [InlineData("ok||worn", "ok|worn")]
    [Trait("group", "all")]
    public async Task Texts_and_a_few_whole_numbers_are_classes(string cells, string classes)
    {
        var run = await _files.LearnAsync(Labelled("a.csv", cells), "--label", "y");

        Assert.Equal(classes.Split('|'), _files.Classes);
        Assert.Contains($" classes: {classes.Replace("|", ", ", StringComparison.Ordinal)}", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0,5|1|2,25", "from 0.5 to 2.25")]
    [InlineData("21.5 °C|30 °C|n/a", "from 21.5 to 30")]
    public async Task Numbers_with_fractions_are_measured_values(string cells, string range)
    {
        var run = await _files.LearnAsync(Labelled("a.csv", cells), "--label", "y");

        Assert.Contains($"'y' has values {range}: the model learns a number", run.Output, StringComparison.Ordinal);
        Assert.Contains("predict: number", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(20, "'y' has 20 classes")]
    [InlineData(21, "the model learns a number")]
    public async Task The_values_of_all_files_decide(int values, string decision)
    {
        var first = Labelled("a.csv", string.Join('|', Enumerable.Range(0, 10)));
        var second = Labelled("b.csv", string.Join('|', Enumerable.Range(10, values - 10)));

        Assert.Contains(decision, (await _files.LearnAsync(first, second, "--label", "y")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_option_overrules_the_decision()
    {
        var number = await _files.LearnAsync(Labelled("a.csv", "0|1|2"), "--label", "y", "--predict", "number");
        await _files.LearnAsync(Labelled("b.csv", "0.5|1.5"), "--label", "y", "--predict", "class");

        Assert.Contains("predict: number", number.Output, StringComparison.Ordinal);
        Assert.Equal(["0.5", "1.5"], _files.Classes);
    }

    [Theory]
    [InlineData("ok", "holds only 'ok'")]
    [InlineData("", "is empty")]
    [InlineData("0.5", "the same value in all rows")]
    [InlineData("ok|worn", "has too few numbers", "--predict", "number")]
    [InlineData("ok|worn", "no file has a column 'z1'", "--ignore", "x,z1")]
    public async Task What_cannot_be_learned_is_refused(string cells, string reason, params string[] more) =>
        (await _files.RunAsync([Labelled("a.csv", cells), "--label", "y", .. more])).IsRefusal(ExitCode.BadData, reason);

    [Fact]
    public async Task A_column_of_remarks_is_no_label()
    {
        var file = _files.Table("a.csv", "x,y", row => $"{row % 7},remark {row}");

        (await _files.RunAsync(file, "--label", "y")).IsRefusal(ExitCode.BadData, "60 different texts in 60 rows", "--predict class");
    }

    [Fact]
    public async Task A_misspelt_label_gets_the_nearest_name() =>
        (await _files.RunAsync(_files.Press("a.csv"), "--label", "sate")).IsRefusal(ExitCode.BadData, "did you mean 'state'?");

    [Fact]
    public async Task Without_a_label_the_columns_are_listed_and_one_is_proposed()
    {
        var file = _files.Table("a.csv", "time,Machine fault,heat,shift", row => $"2026-03-01 08:{row:00},{row % 2},{row % 9}.5,{row % 3}");

        var run = await _files.RunAsync(file);

        run.IsRefusal(ExitCode.BadJob, "--label is missing", "--label \"Machine fault\"");
        Assert.Equal(
            [
                "  time            time stamp",
                "  Machine fault   2 classes: 0, 1",
                "  heat            numbers from 0.5 to 8.5",
                "  shift           3 classes: 0, 1, 2",
            ],
            run.Error.ReplaceLineEndings("\n").Split('\n')[1..5]
        );
    }

    private string Labelled(string name, string cells)
    {
        var values = cells.Split('|');
        return _files.Table(name, "x;y", row => $"{row % values.Length};{values[row % values.Length]}");
    }
}
