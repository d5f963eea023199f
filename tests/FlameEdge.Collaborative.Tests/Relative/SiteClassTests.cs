using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>What a live site reports of its classes, and classes that come from neighbours.</summary>
public sealed class SiteClassTests
{
    [Fact]
    public void A_site_asks_at_once_for_a_class_that_a_neighbour_has_added()
    {
        var helper = TestSite.Knowing(0, 0);
        helper.Answer("belt", helper.Machine.Windows(30, Bearing));
        var site = TestSite.Knowing(1, 0);
        site.Rows.AddClasses(["ok", "valve"]);
        Assert.Empty(site.Borrow(helper));

        Assert.Equal(["belt"], site.Site.Classes.Add(ClassesMessage.Read(ClassesMessage.Write(helper.Site.Classes.Added))));
        var packet = Assert.Single(site.Borrow(helper));

        Assert.InRange(site.ShareOf("belt", Bearing), 0.97, 1);
        Assert.Equal(new("belt", 0) { From = "box-0", Bytes = packet.Length }, Known(site)[^1]);
        Assert.Equal(new("belt", 30) { CanHelp = true }, Known(helper)[^1]);
    }

    [Fact]
    public void A_site_with_few_rows_reports_how_many_it_needs()
    {
        Assert.Equal([new("ok", 0), new("leak", 4) { HelpsFrom = 5 }, new SiteClass("bearing", 0)], Known(TestSite.Knowing(0, 4)));
        Assert.Equal(new("leak", 5) { CanHelp = true }, Known(TestSite.Knowing(0, 5))[1]);
    }

    [Fact]
    public void A_class_is_announced_when_its_device_has_usual_windows_and_not_before()
    {
        var helper = new TestSite(0);
        var other = new Compressor(2);
        helper.SetUsual(helper.Machine.Windows(60, Healthy));
        AnsweredWindows[] answers =
        [
            new(TestSite.Device, "leak", 1, helper.Machine.Windows(30, Leak)),
            new("young", "bearing", 1, other.Windows(30, Bearing)),
        ];
        helper.Rows.Learn(answers);
        helper.Work();
        var site = TestSite.Knowing(1, 0);
        site.Borrow(helper);
        Assert.Equal([SiteSetup.LabelId("leak")], helper.Record().Classes.Select(static known => known.LabelId));

        helper.SetUsual(other.Windows(60, Healthy), device: "young");

        Assert.Contains(SiteSetup.LabelId("bearing"), helper.Record().Classes.Select(static known => known.LabelId));
    }

    [Fact]
    public void Two_spellings_of_a_name_are_one_class_and_a_class_without_room_is_named()
    {
        var classes = new LiveClasses(["ok"]);

        Assert.Equal(["\u00d6l"], classes.Add(["O\u0308l", "\u00d6l", "ok"]));
        Assert.Equal(["1", "2", "3", "4", "5", "6"], classes.Add(["1", "2", "3", "4", "5", "6", "7"]));
        Assert.Equal("7", classes.Unplaced);
    }

    [Fact]
    public void A_dataset_with_another_healthy_class_neither_gives_nor_takes_it_as_a_fault()
    {
        var site = new TestSite(0);

        site.Rows.AddClasses(["good", "leak"]);

        Assert.Empty(site.Site.Classes.Added);
        Assert.False(site.Rows.SharesFirstClass);
    }

    [Theory]
    [InlineData("")]
    [InlineData("01 0000 00")]
    [InlineData("01 0100 0a")]
    [InlineData("01 0100 ff")]
    [InlineData("01 0200 61")]
    [InlineData("01 0100 61 00")]
    [InlineData("ff 0100 61")]
    public void A_list_of_classes_that_cannot_be_is_refused(string hex) =>
        Assert.Throws<PayloadException>(() =>
            ClassesMessage.Read(Convert.FromHexString(hex.Replace(" ", string.Empty, StringComparison.Ordinal)))
        );

    private static IReadOnlyList<SiteClass> Known(TestSite site) => site.Site.Known(40, site.Rows.AgentOf);
}
