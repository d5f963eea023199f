using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Tests.Collaborative.Relative;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>Live sites with few labels on the common scale, as in a job with released agents. Machines 0 and 4 have equal levels.</summary>
public sealed class YoungSiteTests
{
    private const string Common = """, "relative": false""";
    private static readonly float[] s_gross = [.. Leak.Select(static shift => 4 * shift)];

    [Fact]
    public void A_young_site_uses_the_packet_that_it_asked_for_and_never_asks_for_its_first_class()
    {
        var site = new TestSite(4, Common);
        site.Answer("ok", site.Machine.Windows(30, Healthy));
        Assert.Empty(site.Requests);

        site.Answer("leak", site.Machine.Windows(1, s_gross));
        site.Borrow(Helper(Common));

        Assert.True(Assert.Single(site.Verdicts).IsAccepted);
        Assert.InRange(site.ShareOf("leak", s_gross) - site.ShareOf("leak", Healthy), 0.95, 1);
    }

    [Fact]
    public void A_packet_that_waits_is_one_verdict_and_the_site_says_what_it_lacks()
    {
        var site = new TestSite(4, Common);
        site.Answer("leak", site.Machine.Windows(1, s_gross));
        site.Borrow(Helper(Common));
        site.Answer("leak", site.Machine.Windows(40, s_gross));
        Assert.Equal(Refusal.Untested, Assert.Single(site.Verdicts).Refusal);
        Assert.Contains("needs labels of ok to test its packet for leak", site.Needs, StringComparison.Ordinal);

        site.Answer("ok", site.Machine.Windows(16, Healthy));
        Assert.True(site.Verdicts[^1].IsAccepted);
    }

    [Fact]
    public void A_class_is_learned_from_its_only_answer_while_no_neighbour_replies()
    {
        var site = new TestSite(4, Common);
        site.Answer("ok", site.Machine.Windows(30, Healthy));
        foreach (var window in site.Machine.Windows(400, Healthy))
        {
            site.Rows.See(TestSite.Device, window);
        }

        site.Answer("leak", site.Machine.Windows(16, s_gross));

        Assert.NotEmpty(site.Requests);
        Assert.InRange(site.ShareOf("leak", s_gross), 0.5, 1);
    }

    [Fact]
    public void An_unproven_lent_model_does_not_silence_a_class_with_labels()
    {
        var site = new TestSite(4, Common);
        site.Answer("ok", site.Machine.Windows(16, Healthy));
        var windows = site.Machine.Windows(400, s_gross);
        Array.ForEach(windows, window => site.Rows.See(TestSite.Device, window));
        site.Answer("leak", windows[..16]);
        var (_, wish) = site.Site.Ask(["site_0"])!.Value;
        var setup = site.Site.Setup;
        var other = DenseNetwork.Drawn(9, [setup.RowSize, 8, setup.Classes.Count]);

        site.Site.Receive("site_0", new PastModel(wish.Conditions, ModelPacket.Of(other, 0, setup.InputContract, setup.LabelIds)), 1);

        Assert.InRange(site.ShareOf("leak", s_gross), 0.95, 1);
    }

    [Fact]
    public void A_network_raises_no_alarm_before_labels_or_with_labels_of_one_fault_only()
    {
        var site = new TestSite(3, Common);
        Assert.All(TestSite.Classes, name => Assert.Equal(0, site.ShareOf(name, s_gross, s_gross)));

        site.Answer("leak", site.Machine.Windows(200, s_gross));
        Assert.Equal(0, site.ShareOf("leak", Healthy));
    }

    [Fact]
    public void A_fault_hundreds_of_deviations_away_gives_a_packet_that_can_be_read()
    {
        float[] far = [.. Leak.Select(static shift => 100_000 * shift)];
        var site = new TestSite(4, Common);
        site.Answer("ok", site.Machine.Windows(30, Healthy));
        site.Answer("leak", site.Machine.Windows(1, far));

        Assert.Single(site.Borrow(Helper(Common, far)));
        Assert.InRange(site.ShareOf("leak", far), 0.95, 1);
    }

    [Fact]
    public void A_network_whose_training_has_run_away_sends_nothing()
    {
        var setup = LiveSites.SetupOf("site");
        var site = new Site(setup, DenseNetwork.Drawn(3, [3, 16, 2]), new(), TimeProvider.System);
        for (var batch = 0; batch < 100; batch++)
        {
            site.Learn(new float[] { 1e20f, batch, 0, -1e20f, batch, 1 }, [0, 1]);
        }

        var request = site.Request([new(setup.LabelIds[1], 1)], []);
        Assert.Null(site.Help(request));
        Assert.Null(site.Help(request with { WantsModel = true }));
    }

    [Fact]
    public void Sites_with_and_without_relative_specialists_help_each_other_on_the_common_scale()
    {
        foreach (var (ofTarget, ofHelper) in new[] { (Common, string.Empty), (string.Empty, Common) })
        {
            var site = new TestSite(4, ofTarget);
            var helper = Helper(ofHelper);
            Assert.Empty(site.Borrow(helper)); // Such a packet cannot be tested without labels.
            site.Answer("ok", site.Machine.Windows(16, Healthy));
            site.Answer("leak", site.Machine.Windows(1, s_gross));

            var packet = Assert.Single(site.Borrow(helper));

            Assert.Equal(site.Site.Setup.InputContract, PacketReader.Read(packet).Knowledge?.InputContract);
            Assert.True(Assert.Single(site.Verdicts) is { IsAccepted: true, IsRelative: false });
        }
    }

    [Fact]
    public void A_helper_that_has_had_no_label_for_months_still_helps()
    {
        var site = new TestSite(1);
        var directory = new HelperDirectory("directory", CanoeTerms.DirectoryOf(site.Job.Canoe), site.Time, static _ => true);
        directory.Publish(TestSite.Knowing(0, 5).Record());
        site.Time.Advance(TimeSpan.FromDays(100));
        directory.Publish(site.Record());

        Assert.Equal("site_0", Assert.Single(directory.Ask(Assert.Single(site.Site.TakeRequests()))).Site);
    }

    [Fact]
    public void A_record_is_due_when_a_class_gets_its_fifth_row()
    {
        var site = TestSite.Knowing(0, 4);
        site.Answer("ok", site.Machine.Windows(200, Healthy));
        var publisher = new RecordPublisher(site.Time) { CountedUpTo = RelativeHelp.MaxRows };
        Assert.True(publisher.IsDue(site.Record()));
        Assert.False(publisher.IsDue(site.Record()));

        site.Answer("leak", site.Machine.Windows(1, Leak));
        Assert.True(publisher.IsDue(site.Record()));
    }

    private static TestSite Helper(string settings, float[]? fault = null)
    {
        var helper = new TestSite(0, settings);
        for (var answer = 0; answer < 20; answer++)
        {
            helper.Answer("ok", helper.Machine.Windows(16, Healthy));
            helper.Answer("leak", helper.Machine.Windows(16, fault ?? s_gross));
        }

        return helper;
    }
}
