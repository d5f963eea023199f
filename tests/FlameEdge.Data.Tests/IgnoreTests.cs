using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Columns under <c>ignore</c>.</summary>
public sealed class IgnoreTests : TemporaryFiles
{
    private readonly DatasetLoader _loader = new();

    [Fact]
    public void An_ignored_column_is_neither_learned_from_nor_required_nor_warned_of()
    {
        var source = Source("a.csv", "heat,Cause,state\n5,n/a,ok\n6,,hot\n7,1,hot\n", "cause") with { Require = ["*"] };

        var report = Survey(source);

        Assert.Equal([5f, 6, 7], Load(source).Features.ToArray());
        Assert.Equal([5f, 6, 7], _loader.LoadReleased(ReferenceSpecs.Dataset(source)).Features.ToArray());
        Assert.Equal(new("Cause", "ignored"), Assert.Single(report.LeftOut));
        Assert.Empty(report.Warnings);
        Assert.Empty(MeasuredFile.Read(Write("new.csv", "heat,note\n4,x\n"), DataDescription.Of([report])).Warnings);
    }

    [Fact]
    public void One_file_is_read_anew_for_another_list()
    {
        var source = Source("a.csv", "heat,cause,state\n5,1,ok\n", "cause");

        Assert.Equal(["heat"], Survey(source).Columns.Select(static column => column.Column));
        Assert.Equal(["cause"], Survey(source with { Ignore = ["heat"] }).Columns.Select(static column => column.Column));
    }

    [Fact]
    public void A_name_is_refused_only_if_all_files_are_known_to_lack_it()
    {
        var lacking = Survey(Source("a.csv", "heat,causes,state\n5,1,ok\n", "cause"));
        var having = Survey(Source("b.csv", "heat,CAUSE,state\n5,1,ok\n", "cause"));

        Assert.Null(IgnoredColumns.Check([lacking, having], areAll: true));
        Assert.StartsWith("ignore: no file that was read has", IgnoredColumns.Check([lacking], areAll: false), StringComparison.Ordinal);
        Assert.Equal(
            "ignore: no file has a column 'cause'; did you mean 'causes'?",
            Assert.Throws<DatasetException>(() => IgnoredColumns.Check([lacking], areAll: true)).Message
        );
    }

    [Theory]
    [InlineData(1, 1, null)]
    [InlineData(1, 2, "a.csv ignores the column 'cause', but the job learns from it; write the same 'ignore' for all datasets.")]
    public void Datasets_without_the_key_cause_a_warning_only_if_they_are_the_majority(int with, int without, string? warning)
    {
        const string Text = "heat,cause,state\n5,1,ok\n";
        var reports = Enumerable
            .Repeat(Survey(Source("a.csv", Text, "cause")), with)
            .Concat(Enumerable.Repeat(Survey(Source("b.csv", Text)), without));

        var merged = DescriptionMerge.Of([.. reports.Select(static (report, at) => new SourceReport($"{at}", report))]);

        Assert.Equal(warning, merged.Warnings.SingleOrDefault());
    }

    [Fact]
    public void An_ignored_column_still_gives_the_time()
    {
        var source = Source("a.csv", "at,state\n2025-05-20 10:00,1\n2025-05-20 11:00,2\n2025-05-20 12:00,4\n", "at") with
        {
            PredictsNumbers = true,
            Ahead = TimeSpan.FromHours(1),
            Lags = [TimeSpan.Zero],
        };

        Assert.Equal([2, 4], Load(source).Measured!.Values.ToArray());
    }

    private SourceSpec Source(string name, string text, params string[] ignore) =>
        new()
        {
            Format = "csv",
            Paths = [Write(name, text)],
            Label = "state",
            Ignore = ignore,
        };

    // As it arrives at an aggregator.
    private DataReport Survey(SourceSpec source) =>
        DescriptionText.ReadReport(DescriptionText.Write(_loader.Survey(ReferenceSpecs.Dataset(source))));
}
