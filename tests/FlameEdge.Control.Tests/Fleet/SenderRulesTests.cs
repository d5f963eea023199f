using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Fleet;

/// <summary>
/// Who counts as what for a controller that runs a job. <c>boss</c> is the controller, <c>boss-2</c> another one, <c>desk</c> an operator,
/// all others are agents.
/// </summary>
public class SenderRulesTests
{
    private const string Birth =
        """{"agent":"NAME","incarnation":1,"version":"x","hardware":{"architecture":"x64","cores":1,"memoryBytes":1,"freeStorageBytes":1},"limits":{}}""";

    private static readonly SenderRules s_rules = new() { Controllers = ["boss", "boss-2"], Operators = ["desk"] };

    [Theory]
    [InlineData("a", BulletinKind.Birth, """{"controller":"a","epoch":5,"session":"a"}""")]
    [InlineData("a", BulletinKind.Birth, """{"controller":"boss","epoch":5,"session":"a"}""")]
    [InlineData(
        "a",
        BulletinKind.Birth,
        """{"agent":"b","incarnation":9,"version":"x","hardware":{"architecture":"x64","cores":1,"memoryBytes":1,"freeStorageBytes":1},"limits":{}}"""
    )]
    [InlineData("a", BulletinKind.State, """{"agent":"a","incarnation":1,"state":"ready","work":[null]}""")]
    [InlineData("a", BulletinKind.State, """{"agent":"b","incarnation":1,"state":"ready"}""")]
    [InlineData("desk", BulletinKind.Birth, Birth)]
    [InlineData("boss", BulletinKind.Birth, Birth)]
    [InlineData("boss-2", BulletinKind.Birth, Birth)]
    [InlineData("boss-2", BulletinKind.Birth, """{"controller":"boss-2","epoch":9223372036854775807,"session":"b"}""")]
    [InlineData("a", BulletinKind.Task, """{"epoch":9,"controller":"b","revision":1}""")]
    public void A_notice_from_a_sender_that_may_not_say_it_changes_nothing(string sender, BulletinKind kind, string json)
    {
        var fleet = Running();
        var before = fleet.Board.Count;
        var ignored = fleet.Core.Intake.Ignored.Total;
        fleet.Post(sender, kind, Encoding.UTF8.GetBytes(json.Replace("NAME", sender, StringComparison.Ordinal)));
        fleet.Review();
        Assert.Empty(fleet.Last.Notices);
        Assert.Equal((before, ignored + 1), (fleet.Board.Count, fleet.Core.Intake.Ignored.Total));
        Assert.Null(fleet.Core.Claims.Superseded);
    }

    [Theory]
    [InlineData("a", BulletinKind.State, """{"job":"demo","generation":"","state":"running","controller":"boss","epoch":7000}""")]
    [InlineData("a", BulletinKind.State, """{"job":"demo","generation":"","state":"running","controller":"a","epoch":7000}""")]
    [InlineData("a", BulletinKind.Desired, """{"state":"deleted"}""")]
    [InlineData("boss-2", BulletinKind.Desired, """{"state":"deleted"}""")]
    public void A_notice_of_a_job_from_a_sender_that_may_not_say_it_changes_nothing(string sender, BulletinKind kind, string json)
    {
        var fleet = Running();
        var ignored = fleet.Core.Intake.Ignored.Total;
        fleet.PostOfJob("demo", sender, kind, json);
        fleet.Review();
        Assert.Empty(fleet.Last.Notices);
        Assert.Equal(ignored + 1, fleet.Core.Intake.Ignored.Total);
        Assert.Null(fleet.Core.Claims.Superseded);
    }

    /// <summary>
    /// Every kind of notice that a controller reads, from every kind of sender under its own name, each as a sender of that part writes it.
    /// </summary>
    [Theory]
    [InlineData(BulletinKind.Birth, Birth, "a")]
    [InlineData(BulletinKind.State, """{"agent":"NAME","incarnation":1,"state":"ready"}""", "a")]
    [InlineData(BulletinKind.Birth, """{"controller":"NAME","epoch":1,"session":"x"}""", "boss-2")]
    [InlineData(BulletinKind.Task, """{"epoch":1,"controller":"NAME","revision":1}""", "boss-2")]
    [InlineData(BulletinKind.Desired, """{"state":"paused"}""", "desk")]
    [InlineData(BulletinKind.Spec, """{"job":"demo","generation":"","state":"running","controller":"NAME","epoch":1}""", "boss-2")]
    [InlineData(BulletinKind.Alive, """{"session":"s","connection":1,"state":"online"}""", "a", "desk", "boss-2")]
    [InlineData(BulletinKind.Round, """{"state":"running","round":2}""", "a", "desk", "boss-2")]
    public void A_notice_counts_from_those_senders_alone_whose_part_it_is(BulletinKind kind, string json, params string[] counting)
    {
        foreach (var sender in new[] { "a", "gone", "desk", "boss-2" })
        {
            var fleet = Running();
            fleet.Post("boss", BulletinKind.Config, """{"forgotten":{"gone":true}}"""u8.ToArray());
            var ignored = fleet.Core.Intake.Ignored.Total;
            var text = json.Replace("NAME", sender, StringComparison.Ordinal);
            if (kind is BulletinKind.Desired or BulletinKind.Round or BulletinKind.Spec)
            {
                // A status stands under state, as the notices of a run do.
                fleet.PostOfJob("demo", sender, kind == BulletinKind.Spec ? BulletinKind.State : kind, text);
            }
            else
            {
                fleet.Post(sender, kind, Encoding.UTF8.GetBytes(text));
            }

            Assert.Equal((sender, counting.Contains(sender) ? 0 : 1), (sender, fleet.Core.Intake.Ignored.Total - ignored));
        }
    }

    [Fact]
    public void The_epoch_in_an_agents_state_ends_nobody_and_is_looked_up_where_only_controllers_write()
    {
        var fleet = Running();
        fleet.Post("a", BulletinKind.State, """{"agent":"a","incarnation":1,"state":"ready","epoch":6000}"""u8.ToArray());
        Assert.Null(fleet.Core.Claims.Superseded);
        Assert.Equal(
            BulletinTopic.OfFleet(new AgentId("a"), BulletinKind.Task),
            fleet.Core.Claims.TakeSourceToCheck(TimeSpan.FromMinutes(1))
        );

        fleet.Post("a", BulletinKind.State, """{"agent":"a","incarnation":1,"state":"ready","epoch":7000}"""u8.ToArray());
        Assert.Null(fleet.Core.Claims.TakeSourceToCheck(TimeSpan.FromMinutes(2)));
    }

    [Fact]
    public void A_listed_controller_with_a_higher_epoch_takes_over()
    {
        var fleet = Running();
        fleet.Post(
            "boss-2",
            BulletinKind.Birth,
            Encoding.UTF8.GetBytes($$"""{"controller":"boss-2","epoch":{{fleet.Core.Epoch + 1}},"session":"b"}""")
        );
        Assert.Contains("boss-2", fleet.Core.Claims.Superseded, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_lists_any_controller_with_a_higher_epoch_takes_over()
    {
        var fleet = Running(SenderRules.Open);
        fleet.Post("unlisted", BulletinKind.Birth, """{"controller":"unlisted","epoch":5,"session":"b"}"""u8.ToArray());
        Assert.NotNull(fleet.Core.Claims.Superseded);
    }

    [Fact]
    public void No_lie_about_epochs_leaves_a_controller_without_a_higher_one()
    {
        var claims = new EpochClaims();
        claims.Load(4);
        for (var start = 0; start < 100; start++)
        {
            var before = claims.Epoch;
            claims.NoteReported(NoticeValues.Largest, default);
            claims.See(NoticeValues.Largest, "a");
            claims.Claim();
            Assert.InRange(claims.Epoch, before + 1, before + 1_000_005);
        }
    }

    [Fact]
    public void Each_sender_and_reason_is_reported_at_most_once_a_minute()
    {
        var ignored = new IgnoredNotices();
        ignored.Add("a", "why");
        ignored.Add("a", "why");
        Assert.Equal([("a", "why", 2L)], ignored.TakeDue(TimeSpan.Zero));
        ignored.Add("a", "why");
        ignored.Add("b", "why");
        Assert.Equal([("b", "why", 1L)], ignored.TakeDue(TimeSpan.FromSeconds(59)));
        Assert.Equal([("a", "why", 3L)], ignored.TakeDue(TimeSpan.FromSeconds(60)));
        Assert.Empty(ignored.TakeDue(TimeSpan.FromSeconds(200)));
    }

    private static ScriptedFleet Running(SenderRules? rules = null)
    {
        var fleet = new ScriptedFleet(new() { Name = "boss", Session = "s0" });
        fleet.Core.Rules = () => rules ?? s_rules;
        fleet.Up(ScriptedFleet.Birth("a", "d-0")).Up(ScriptedFleet.Birth("b", "d-1"));
        fleet.Wish("demo", ScriptedFleet.Job(), from: "desk");
        fleet.Review();
        fleet.Report("a", WorkPhase.Running);
        fleet.Report("b", WorkPhase.Running);
        fleet.Review().Review();
        Assert.Equal(JobPhase.Running, fleet.Status().State);
        return fleet;
    }
}
