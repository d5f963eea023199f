using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Requests;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Tests.Control.Fleet;

/// <summary>A controller whose policy requires signatures.</summary>
public class RequiredSignatureTests
{
    private static readonly BulletinTopic s_wish = BulletinTopic.OfJob(new("demo"), new("desk"), BulletinKind.Desired);
    private static readonly BulletinTopic s_config = BulletinTopic.OfFleet(new("boss"), BulletinKind.Config);
    private readonly ScriptedFleet _fleet = new(new() { Name = "boss", Session = "s0" });

    public RequiredSignatureTests()
    {
        _fleet.Core.Rules = static () =>
            new()
            {
                Controllers = ["boss", "boss-2"],
                Operators = ["desk"],
                RequireSigned = true,
            };
        _fleet.Up(ScriptedFleet.Birth("a", "d-0")).Up(ScriptedFleet.Birth("b", "d-1"));
    }

    [Fact]
    public void A_request_counts_once_and_only_with_its_operators_signature()
    {
        Take(s_wish, ScriptedFleet.Job(), null);
        Take(s_wish, ScriptedFleet.Job(), Signed("a", 1));
        Take(s_wish, ScriptedFleet.Job(), new(null, 1, "h", "its signature cannot be read"));
        Assert.Empty(_fleet.Core.Lives);

        Take(s_wish, ScriptedFleet.Job(), Signed("desk", 7));
        Assert.Single(_fleet.Core.Lives);
        Take(s_wish, """{"state":"stopped"}""", Signed("desk", 8));
        _fleet.Review();
        Take(s_wish, """{"state":"deleted"}""", Signed("desk", 7));
        Assert.Equal(DesiredState.Stop, _fleet.Core.Lives["demo"].Record.Wish);
    }

    [Fact]
    public void After_a_restart_no_older_request_counts()
    {
        var core = new ControllerCore(_fleet.Options);
        Take(s_wish, """{"state":"stopped"}""", Signed("desk", 50));
        // not null: it is no deletion
        var stored = _fleet.Review().Last.Changes.Last(change => change.Key == ControllerCore.Self).Document!.Value.ToArray();
        core.Load(stored, []);
        Assert.False(core.Numbers.Take("desk", 50));
        Assert.False(core.Numbers.Take("desk", 49));
        Assert.True(core.Numbers.Take("desk", 51));
    }

    [Fact]
    public void Configuration_counts_from_operators_and_never_an_older_one()
    {
        Take(s_config, """{"draining":["a"]}""", null);
        Take(s_config, """{"draining":["a"]}""", Signed("a", 5));
        _fleet.Review();
        Assert.False(_fleet.Core.Fleet.Find("a")!.IsDraining);

        Take(s_config, """{"draining":["a"]}""", Signed("desk", 5));
        Take(s_config, """{"draining":[]}""", Signed("desk", 4));
        _fleet.Review();
        Assert.True(_fleet.Core.Fleet.Find("a")!.IsDraining);
    }

    [Theory]
    [InlineData("desk-5", null)]
    [InlineData("another", "its certificate has ended")]
    public void Only_the_accepted_configuration_outlasts_the_certificate_of_its_signer(string hash, string? fault)
    {
        Take(s_config, """{"draining":["a"]}""", Signed("desk", 5));
        _fleet.Review().Restart();
        _fleet.Core.Rules = static () => new() { Operators = ["desk"], RequireSigned = true };

        var notice = new Bulletin(s_config, """{"draining":["a"]}"""u8.ToArray())
        {
            Signature = new(null, 5, hash, "its certificate has ended"),
        };

        Assert.Equal(fault, new OperatorIntake(_fleet.Core).TakeConfig(notice, default));
    }

    [Fact]
    public void A_controller_takes_over_only_with_its_own_signature()
    {
        var birth = $$"""{"controller":"boss-2","epoch":{{_fleet.Core.Epoch + 1}},"session":"b"}""";
        var topic = BulletinTopic.OfFleet(new("boss-2"), BulletinKind.Birth);
        Take(topic, birth, null);
        Take(topic, birth, Signed("boss", 1));
        Assert.Null(_fleet.Core.Claims.Superseded);
        Take(topic, birth, Signed("boss-2", 1));
        Assert.NotNull(_fleet.Core.Claims.Superseded);
    }

    [Fact]
    public void Tasks_leave_room_for_their_signature()
    {
        var names = Enumerable.Range(0, 150).Select(index => $"data-with-a-long-name-{index}").ToArray();
        _fleet.Up(ScriptedFleet.Birth("c", names));
        for (var count = 10; count <= 60; count += 10)
        {
            Take(
                BulletinTopic.OfJob(new($"demo-{count}"), new("desk"), BulletinKind.Desired),
                ScriptedFleet.Job($"demo-{count}", $"[{string.Join(",", names.Take(count).Select(name => $$"""{"name":"{{name}}"}"""))}]"),
                Signed("desk", 100 + count)
            );
            _fleet.Review();
        }

        Assert.Contains(_fleet.Tasks, task => task.Task.Jobs.Count > 0);
        Assert.All(_fleet.Tasks, task =>
            Assert.InRange(
                FleetJson.Write(task.Task, FleetJson.Default.AgentTask).Length,
                1,
                BulletinTopic.MaximumRetainedBytes - NoticeSignature.MostBytes
            )
        );
    }

    private static NoticeSignature Signed(string signer, long number) => new(signer, number, $"{signer}-{number}", null);

    private void Take(BulletinTopic topic, string json, NoticeSignature? signature) =>
        _fleet.Core.Intake.Take(
            new(topic, Encoding.UTF8.GetBytes(json)) { Signature = signature },
            new(_fleet.Clock, ScriptedFleet.Start + _fleet.Clock)
        );
}
