using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Tests.Control.Fleet;

/// <summary>A controller whose policy requires signatures.</summary>
public class RequiredSignatureTests
{
    private static readonly BulletinTopic Wish = BulletinTopic.OfJob(new("demo"), new("desk"), BulletinKind.Desired);
    private static readonly BulletinTopic Config = BulletinTopic.OfFleet(new("boss"), BulletinKind.Config);
    private readonly ScriptedFleet fleet = new(new() { Name = "boss", Session = "s0" });

    public RequiredSignatureTests()
    {
        fleet.Core.Rules = static () => new() { Controllers = ["boss", "boss-2"], Operators = ["desk"], RequireSigned = true };
        fleet.Up(ScriptedFleet.Birth("a", "d-0")).Up(ScriptedFleet.Birth("b", "d-1"));
    }

    [Fact]
    public void A_request_counts_once_and_only_with_its_operators_signature()
    {
        Take(Wish, ScriptedFleet.Job(), null);
        Take(Wish, ScriptedFleet.Job(), Signed("a", 1));
        Take(Wish, ScriptedFleet.Job(), new(null, 1, "h", "its signature cannot be read"));
        Assert.Empty(fleet.Core.Lives);

        Take(Wish, ScriptedFleet.Job(), Signed("desk", 7));
        Assert.Single(fleet.Core.Lives);
        Take(Wish, """{"state":"stopped"}""", Signed("desk", 8));
        fleet.Review();
        Take(Wish, """{"state":"deleted"}""", Signed("desk", 7));
        Assert.Equal(DesiredState.Stop, fleet.Core.Lives["demo"].Record.Wish);
    }

    [Fact]
    public void After_a_restart_no_older_request_counts()
    {
        var core = new ControllerCore(fleet.Options);
        Take(Wish, """{"state":"stopped"}""", Signed("desk", 50));
        var stored = fleet.Review().Last.Changes.Last(change => change.Key == ControllerCore.Self).Document!.Value.ToArray(); // not null: it is no deletion
        core.Load(stored, []);
        Assert.False(core.Numbers.Take("desk", 50));
        Assert.False(core.Numbers.Take("desk", 49));
        Assert.True(core.Numbers.Take("desk", 51));
    }

    [Fact]
    public void Configuration_counts_from_operators_and_never_an_older_one()
    {
        Take(Config, """{"draining":["a"]}""", null);
        Take(Config, """{"draining":["a"]}""", Signed("a", 5));
        fleet.Review();
        Assert.False(fleet.Core.Fleet.Find("a")!.IsDraining);

        Take(Config, """{"draining":["a"]}""", Signed("desk", 5));
        Take(Config, """{"draining":[]}""", Signed("desk", 4));
        fleet.Review();
        Assert.True(fleet.Core.Fleet.Find("a")!.IsDraining);
    }

    [Theory]
    [InlineData("desk-5", null)]
    [InlineData("another", "its certificate has ended")]
    public void Only_the_accepted_configuration_outlasts_the_certificate_of_its_signer(string hash, string? fault)
    {
        Take(Config, """{"draining":["a"]}""", Signed("desk", 5));
        fleet.Review().Restart();
        fleet.Core.Rules = static () => new() { Operators = ["desk"], RequireSigned = true };

        var notice =
            new Bulletin(Config, """{"draining":["a"]}"""u8.ToArray()) { Signature = new(null, 5, hash, "its certificate has ended") };

        Assert.Equal(fault, new OperatorIntake(fleet.Core).TakeConfig(notice, default));
    }

    [Fact]
    public void A_controller_takes_over_only_with_its_own_signature()
    {
        var birth = $$"""{"controller":"boss-2","epoch":{{fleet.Core.Epoch + 1}},"session":"b"}""";
        var topic = BulletinTopic.OfFleet(new("boss-2"), BulletinKind.Birth);
        Take(topic, birth, null);
        Take(topic, birth, Signed("boss", 1));
        Assert.Null(fleet.Core.Claims.Superseded);
        Take(topic, birth, Signed("boss-2", 1));
        Assert.NotNull(fleet.Core.Claims.Superseded);
    }

    [Fact]
    public void Tasks_leave_room_for_their_signature()
    {
        var names = Enumerable.Range(0, 150).Select(index => $"data-with-a-long-name-{index}").ToArray();
        fleet.Up(ScriptedFleet.Birth("c", names));
        for (var count = 10; count <= 60; count += 10)
        {
            Take(BulletinTopic.OfJob(new($"demo-{count}"), new("desk"), BulletinKind.Desired), ScriptedFleet.Job($"demo-{count}", $"[{string.Join(",", names.Take(count).Select(name => $$"""{"name":"{{name}}"}"""))}]"), Signed("desk", 100 + count));
            fleet.Review();
        }

        Assert.Contains(fleet.Tasks, task => task.Task.Jobs.Count > 0);
        Assert.All(fleet.Tasks, task => Assert.InRange(FleetJson.Write(task.Task, FleetJson.Default.AgentTask).Length, 1, BulletinTopic.MaximumRetainedBytes - NoticeSignature.MostBytes));
    }

    private static NoticeSignature Signed(string signer, long number) => new(signer, number, $"{signer}-{number}", null);

    private void Take(BulletinTopic topic, string json, NoticeSignature? signature) =>
        fleet.Core.Intake.Take(new(topic, Encoding.UTF8.GetBytes(json)) { Signature = signature }, new(fleet.Clock, ScriptedFleet.Start + fleet.Clock));
}
