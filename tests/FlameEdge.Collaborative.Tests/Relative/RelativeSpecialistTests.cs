using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Relative;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Telemetry;
using static FlameEdge.Tests.Collaborative.Relative.Compressor;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A fault that one machine knows is named on machines with other levels.</summary>
[Trait("group", "all")]
public sealed class RelativeSpecialistTests
{
    private readonly TestSite _target = TestSite.Knowing(1, leaks: 0);

    [Theory]
    [InlineData(5)]
    [InlineData(80)]
    public void A_site_without_any_label_names_the_fault_and_nothing_else(int rowsOfHelper)
    {
        var packet = Assert.Single(_target.Borrow(TestSite.Knowing(0, rowsOfHelper)));

        Assert.InRange(packet.Length, 1, 1000);
        Assert.True(Assert.Single(_target.Verdicts) is { IsAccepted: true, IsRelative: true });
        Assert.InRange(_target.ShareOf("leak", Leak), 0.99, 1);
        Assert.InRange(_target.ShareOf("ok", Healthy), 0.98, 1);
        Assert.InRange(_target.ShareOf("leak", Bearing), 0, 0.05);
        Assert.Equal(new("box-0", "amps up, bar down"), _target.Rows.Name(TestSite.Device, _target.Machine.Window(Leak))?.Resemblance);
    }

    [Fact]
    public void A_borrowed_name_has_the_race_of_the_labelled_fault()
    {
        var helper = TestSite.Knowing(0, 30);
        helper.Rows.SetRaces(new Dictionary<string, Race> { ["leak"] = Race.Inner, ["bearing"] = Race.Outer });

        _target.Borrow(helper);

        Assert.Equal(Race.Inner, _target.Rows.Name(TestSite.Device, _target.Machine.Window(Leak))?.Resemblance?.Race);
    }

    [Fact]
    public void Each_device_of_a_site_has_its_own_scale_and_needs_25_usual_windows()
    {
        var other = new Compressor(2);
        _target.Borrow(TestSite.Knowing(0, 30));
        _target.SetUsual(other.Windows(24, Healthy), device: "young");
        Assert.NotEqual(false, _target.Rows.Name("young", other.Window(Leak))?.IsGuess);
        Assert.StartsWith("needs 25 usual windows of young", _target.Needs, StringComparison.Ordinal);

        _target.SetUsual(other.Windows(25, Healthy), device: "young");
        Assert.Equal("leak", _target.Rows.Name("young", other.Window(Leak))?.Class);
        Assert.Equal("ok", _target.Rows.Name("young", other.Window(Healthy))?.Class);
    }

    [Fact]
    public void A_packet_that_comes_before_the_usual_windows_is_reported_once_and_used_later()
    {
        var young = new TestSite(1);
        young.Borrow(TestSite.Knowing(0, 30));
        young.SetUsual(young.Machine.Windows(10, Healthy));
        young.SetUsual(young.Machine.Windows(30, Healthy));

        Assert.Equal([Refusal.Untested, null], young.Verdicts.Select(static verdict => verdict.Refusal));
    }

    [Fact]
    public void A_site_uses_its_own_specialist_from_one_row_on_and_offers_it_from_five()
    {
        var helper = TestSite.Knowing(0, 4);

        Assert.InRange(TestSite.Knowing(2, 1).ShareOf("leak", Leak), 0.95, 1);
        Assert.Empty(_target.Borrow(helper));
        Assert.Equal("has 4 rows of leak and needs 5 to help others; needs a label of bearing, or a neighbour with 5 rows", helper.Needs);
    }

    [Fact]
    public void A_borrowed_specialist_is_never_passed_on()
    {
        _target.Borrow(TestSite.Knowing(0, 30));

        Assert.Null(_target.Site.Help(Assert.Single(new TestSite(2).Site.TakeRequests())));
    }

    [Fact]
    public void A_site_asks_once_for_all_classes_but_the_first_and_again_when_a_neighbour_has_twice_the_rows()
    {
        var fresh = new TestSite(3);
        var request = Assert.Single(fresh.Site.TakeRequests());
        Assert.Equal(TestSite.Classes.Skip(1).Select(SiteSetup.LabelId), request.Classes.Select(static demand => demand.LabelId));
        Assert.Empty(fresh.Site.TakeRequests());

        Assert.Single(_target.Borrow(TestSite.Knowing(0, 10)));
        var open = Assert.Single(_target.Site.TakeRequests());
        int Packets(int rows)
        {
            open = _target.Site.TakeRequests().SingleOrDefault(open);
            _target.Requests.Add(open);
            return _target.Borrow(TestSite.Knowing(0, rows)).Count;
        }

        Assert.Equal(0, Packets(15));
        Assert.Equal(1, Packets(20));
        Assert.Equal(1, Packets(200));
        Assert.Empty(_target.Site.TakeRequests());
    }

    [Fact]
    public void A_helper_that_sends_nothing_is_asked_again_after_a_pause_that_doubles()
    {
        var request = Assert.Single(_target.Site.TakeRequests());
        foreach (var minutes in new[] { 1, 2, 4 })
        {
            _target.Site.NoteAnswer(request, "site_0");
            Assert.Equal(["site_0"], Assert.Single(_target.Site.TakeRequests()).Excluded);
            _target.Time.Advance(TimeSpan.FromMinutes(minutes) - TimeSpan.FromSeconds(1));
            Assert.Empty(_target.Site.TakeRequests());
            _target.Time.Advance(TimeSpan.FromSeconds(1));
            Assert.Empty(Assert.Single(_target.Site.TakeRequests()).Excluded);
        }
    }

    [Fact]
    public void A_specialist_that_misses_the_local_rows_is_refused_and_the_next_neighbour_is_asked()
    {
        var mistaken = TestSite.Knowing(0, 0);
        mistaken.Answer("leak", mistaken.Machine.Windows(80, Bearing));
        var right = TestSite.Knowing(2, 20);
        _target.Borrow(mistaken, right);

        _target.Answer("leak", _target.Machine.Windows(3, Leak));
        _target.Borrow(mistaken, right);

        Assert.Equal(
            [("site_0", null), ("site_0", Refusal.DoesNotSeparate), ("site_2", (Refusal?)null)],
            _target.Verdicts.Select(static verdict => (verdict.Helper, verdict.Refusal))
        );
        Assert.InRange(_target.ShareOf("leak", Bearing), 0, 0.05);
    }

    [Fact]
    public void A_site_that_works_alone_asks_for_nothing()
    {
        var alone = new TestSite(1, """, "collaborates": false""");
        alone.Answer("leak", alone.Machine.Windows(5, Leak));

        Assert.Empty(alone.Borrow(TestSite.Knowing(0, 30)));
    }

    [Fact]
    public void A_marked_minute_of_a_fault_that_has_lasted_longer_than_the_healthy_time_is_enough()
    {
        foreach (var areOld in new[] { false, true })
        {
            var helper = new TestSite(0);
            helper.SetUsual([.. helper.Machine.Windows(60, Healthy), .. helper.Machine.Windows(120, Leak)], areOld);
            helper.Answer("leak", helper.Machine.Windows(30, Leak));
            var target = TestSite.Knowing(1, 0);
            target.Borrow(helper);

            Assert.All([helper, target], static site =>
                Assert.InRange(site.ShareOf("leak", Leak) - site.ShareOf("leak", Healthy), 0.97, 1)
            );
        }
    }

    [Fact]
    public void A_fault_that_began_before_the_packet_came_is_not_taken_for_usual()
    {
        _target.SetUsual([.. _target.Machine.Windows(30, Healthy), .. _target.Machine.Windows(70, Leak)], areOld: false);
        _target.Borrow(TestSite.Knowing(0, 30));

        Assert.InRange(_target.ShareOf("leak", Leak), 0.99, 1);
    }

    [Fact]
    public void A_corrected_answer_takes_its_specialist_back()
    {
        var rows = _target.Machine.Windows(20, Leak);
        _target.Rows.Learn([new(TestSite.Device, "bearing", 1, rows)]);
        _target.Work();
        _target.Rows.Learn([new(TestSite.Device, "leak", 1, rows)]);
        _target.Work();

        Assert.InRange(_target.ShareOf("leak", Leak), 0.99, 1);
    }

    [Fact]
    public void Rows_of_a_label_make_specialists_without_a_monitor()
    {
        var helper = new TestSite(0);
        foreach (var (name, shift) in new[] { ("ok", Healthy), ("leak", Leak) })
        {
            foreach (var window in helper.Machine.Windows(50, shift))
            {
                helper.Rows.See(TestSite.Device, window);
                helper.Rows.Learn(TestSite.Device, window, name);
                helper.Work();
            }
        }

        _target.Borrow(helper);

        Assert.InRange(_target.ShareOf("leak", Leak) - _target.ShareOf("leak", Healthy), 0.97, 1);
    }

    [Fact]
    public void The_network_answers_for_a_class_once_it_has_been_the_better_one()
    {
        var contest = new NetworkContest(2);
        for (var row = 1; row <= 64; row++)
        {
            Assert.False(contest.IsNetworkBetter(1));
            contest.Judge(row % 4 == 0 ? 1 : 0, byNetwork: row % 4 == 0 ? 1 : 0, bySpecialists: row % 8 == 0 ? 1 : -1);
        }

        Assert.True(contest.IsNetworkBetter(1));
    }

    [Theory]
    [InlineData(30, 30, 30, true)]
    [InlineData(70, 30, 30, false)]
    [InlineData(10, 10, 10, false)] // Too few rows to tell.
    [InlineData(30, 300, 0, false)] // One long fault.
    [InlineData(0, 50, 50, false)] // A label for faults only.
    public void Labels_of_several_classes_without_a_healthy_majority_show_no_usual_state(int healthy, int one, int other, bool lacks)
    {
        var mix = new LabelMix(3);
        foreach (var label in Enumerable.Repeat(0, healthy).Concat(Enumerable.Repeat(1, one)).Concat(Enumerable.Repeat(2, other)))
        {
            mix.Add(label);
        }

        Assert.Equal(lacks, mix.LacksUsualState);
    }

    [Fact]
    public void Without_a_usual_state_no_specialist_answers()
    {
        _target.Borrow(TestSite.Knowing(0, 30));
        Assert.NotNull(_target.Rows.Name(TestSite.Device, _target.Machine.Windows(1, Leak)[0])?.Resemblance);

        foreach (var (row, window) in _target.Machine.Windows(90, Healthy).Index())
        {
            _target.Rows.Learn(TestSite.Device, window, TestSite.Classes[row % 3]);
        }

        _target.Work();

        Assert.Empty(_target.Site.TakeRequests());
        Assert.InRange(_target.ShareOf("leak", Leak), 0, 0.5);
    }

    [Fact]
    public void A_revoked_specialist_goes_and_is_not_taken_again()
    {
        var helper = TestSite.Knowing(0, 30);
        var packet = Assert.Single(_target.Borrow(helper));
        var source = Assert.Single(_target.Site.Specialists).Origin.ModelHash;
        Assert.True(_target.Site.Descends(source, "site_0"));

        _target.Site.Revoke(source);
        _target.Site.Deliver(packet, "site_5");
        _target.Work();

        Assert.Equal([null, Refusal.Revoked, Refusal.Revoked], _target.Verdicts.Select(static verdict => verdict.Refusal));
        Assert.Equal(0, _target.ShareOf("leak", Leak));
    }

    [Fact]
    public async Task A_borrowed_specialist_outlives_a_restart_and_does_not_expire()
    {
        var state = new MemoryStateStore();
        _target.Borrow(TestSite.Knowing(0, 30));
        await new RelativeMemory(state, new("site_1")).KeepAsync(_target.Site, CancellationToken.None);

        var again = TestSite.Knowing(1, 0);
        again.Time.Advance(TimeSpan.FromDays(400));
        await new RelativeMemory(state, new("site_1")).RecallAsync(again.Site, CancellationToken.None);
        again.Work();

        Assert.Equal(_target.Site.Specialists, again.Site.Specialists);
        Assert.InRange(again.ShareOf("leak", Leak), 0.99, 1);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(170)]
    public void Huge_shifts_in_wide_rows_give_a_readable_packet_below_1_kB(int width)
    {
        var random = new PortableRandom(3);
        float[][] Rows(float shift) =>
            [.. Enumerable.Range(0, 30).Select(_ => Enumerable.Range(0, width).Select(_ => shift + (float)random.Normal()).ToArray())];
        var setup = new SiteSetup
        {
            Name = "site",
            Classes = ["ok", "leak"],
            SampleShape = [width],
            Inputs = "wide",
        };
        var cut = new RelativeCut([64, 32], new()).Cut(1, new(Rows(45), Rows(0), []), 1);

        var packet = new RelativePackets(setup).Write([cut!], DateTimeOffset.UnixEpoch);

        Assert.InRange(packet.Length, 1, 1000);
        Assert.NotNull(PacketReader.Read(packet).Knowledge);
        Assert.True(Rows(45).Min(cut!.Score) > 0 && Rows(0).Max(cut.Score) < 0);
    }
}
