using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>What a trainer of a repeating job learns when its files change.</summary>
public sealed class RowCopyTests : TemporaryFiles
{
    private static readonly string[] s_january = [.. Rows(0, 300, "ok"), .. Rows(300, 50, "broken"), .. Rows(350, 300, "ok")];

    private RowCopies _copies = RowCopies.None;
    private DataReport? _report;

    [Fact]
    public void A_fault_stays_through_months_without_it()
    {
        Run(s_january);
        Assert.Equal("broken 50, ok 400", Run(Rows(1000, 400, "ok")));
        Assert.Equal("broken 50, ok 900", Run(Rows(2000, 900, "ok")));
        Assert.Equal([50, 200], _copies.Classes.Select(static one => one.Rows.Length).Order());
        Assert.Null(_report?.Removed);
    }

    [Theory]
    [InlineData(3, 53)]
    [InlineData(24, 74)]
    [InlineData(25, 25)]
    public void Few_new_rows_of_a_fault_join_the_copies_and_many_replace_them(int count, int learned)
    {
        Run(s_january);
        Assert.Equal($"broken {learned}, ok 400", Run([.. Rows(1000, 400, "ok"), .. Rows(1400, count, "broken")]));
    }

    [Theory]
    [InlineData("ok", "ok 650")]
    [InlineData("worn", "ok 600, worn 50")]
    [InlineData(null, "ok 600")]
    public void Rows_that_people_have_corrected_or_deleted_do_not_return(string? label, string learned)
    {
        Run(s_january);
        Assert.Equal(learned, Run([.. s_january[..300], .. label is null ? [] : Rows(300, 50, label), .. s_january[350..]]));
        Assert.Equal(["broken"], _report?.Removed);
        Assert.DoesNotContain("broken", Run(Rows(1000, 400, "ok")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_fault_stays_when_it_leaves_a_log_of_fixed_length(bool isNewestFirst)
    {
        string[] all = [.. Rows(0, 30, "broken"), .. Rows(30, 300, "ok"), .. Rows(330, 100, "worn"), .. Rows(430, 400, "ok")];
        foreach (var start in new[] { 0, 20, 30, 100, 200 })
        {
            var log = all[start..(start + 600)];
            Assert.StartsWith("broken 30,", Run(isNewestFirst ? [.. Enumerable.Reverse(log)] : log), StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_class_that_the_dataset_stops_listing_does_not_return()
    {
        Run(s_january);
        Assert.Equal("ok 400", Run(Rows(1000, 400, "ok"), static source => source with { ClassNames = ["ok", "worn"] }));
        Assert.Equal("ok 400", Run(Rows(2000, 400, "ok")));
    }

    [Fact]
    public void Copies_follow_the_columns_by_name_and_wait_while_they_lack_one()
    {
        Run(s_january);
        Assert.Equal("ok 400", Run([.. Rows(1000, 400, "ok").Select(static row => $"7,{row}")], header: "oil,heat,amps,state"));

        var dataset = DatasetOf([.. Rows(2000, 400, "ok")], "amps,heat,state", null);
        var loader = new DatasetLoader(cacheBytes: 0);
        var rows = loader.Load(dataset with { HoldOut = 0 }, DataDescription.Of([loader.Survey(dataset)])).Rows;
        Assert.Equal([Amps(300), Heat(300)], rows.Features.Span.Slice(400 * 2, 2).ToArray());
    }

    [Fact]
    public void Copies_wait_while_they_lack_a_column_of_texts_but_not_for_a_new_text()
    {
        Run(s_january);
        Assert.Equal("ok 400", RunWithMakers(Rows(1000, 400, "ok"), "north"));
        Assert.Equal("broken 50, ok 400", Run(Rows(2000, 400, "ok")));

        RunWithMakers([.. Rows(3000, 300, "ok"), .. Rows(3300, 40, "worn")], "north");
        Assert.Equal("ok 400, worn 40", RunWithMakers(Rows(4000, 400, "ok"), "east"));

        string RunWithMakers(string[] rows, string maker) =>
            Run(
                [.. rows.Select((row, at) => $"{(at % 2 == 0 ? maker : "south")},{row}")],
                static source => source with { Features = [source.Features[0] with { Kind = "category" }, .. source.Features.Skip(1)] },
                "maker,heat,amps,state"
            );
    }

    [Fact]
    public void Numbered_classes_and_bands_stay_too()
    {
        Run([.. Rows(0, 100, "0"), .. Rows(100, 50, "2")]);
        Assert.Equal("0 100, 2 50", Run(Rows(1000, 100, "0")));

        Run([.. Rows(0, 100, "1.5"), .. Rows(100, 50, "90")], static source => source with { Bands = [50] });
        Assert.Equal("> 50 50, ≤ 50 100", Run(Rows(1000, 100, "2.5"), static source => source with { Bands = [50] }));
    }

    [Fact]
    public void A_class_below_the_floor_does_not_reach_it_through_its_own_copies()
    {
        Run([.. s_january, .. Rows(700, 3, "rare")]);
        Assert.Equal("broken 50, ok 600", Run([.. s_january, .. Rows(800, 3, "rare")]));
    }

    private static float Heat(int row) => row * 37 % 10_007;

    private static float Amps(int row) => row * 91 % 9973;

    private static string[] Rows(int first, int count, string label) =>
        [.. Enumerable.Range(first, count).Select(row => $"{Heat(row)},{Amps(row)},{label}")];

    private DatasetSpec DatasetOf(string[] rows, string header, Func<SourceSpec, SourceSpec>? change)
    {
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [Write("log.csv", string.Join('\n', rows.Prepend(header)))],
            Label = "state",
            Features = [.. header.Split(',').SkipLast(1).Select(static column => new FeatureSpec { Column = column })],
        };
        return new()
        {
            Id = new("d"),
            Floor = RowFloor.Usual,
            HoldOut = 0.2,
            Copies = _copies,
            Source = change?.Invoke(source) ?? source,
        };
    }

    // A worker that starts again surveys the same files again, and must find the same rows.
    private string Run(string[] rows, Func<SourceSpec, SourceSpec>? change = null, string header = "heat,amps,state")
    {
        var loader = new DatasetLoader(cacheBytes: 0);
        var first = loader.Survey(DatasetOf(rows, header, change));
        _copies = first.Copies!;
        _report = loader.Survey(DatasetOf(rows, header, change));
        Assert.Equal(first.Classes, _report.Classes);

        var dataset = DatasetOf(rows, header, change);
        var description = DataDescription.Of([_report]);
        var learned = loader.Load(dataset, description).Rows.Labels.ToArray();
        var held = loader.Load(dataset with { IsScored = true }, description).Rows.Labels.ToArray();
        var counts = learned.Concat(held).CountBy(label => description.Classes[label]);
        return string.Join(", ", counts.Select(static one => $"{one.Key} {one.Value}").Order(StringComparer.Ordinal));
    }
}
