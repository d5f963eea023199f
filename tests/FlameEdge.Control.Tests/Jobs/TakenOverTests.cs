using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Work that leaves a device because a person says so.</summary>
public class TakenOverTests
{
    [Fact]
    public void An_aggregator_leaves_a_drained_device_and_begins_elsewhere_only_when_the_first_has_given_it_up()
    {
        var fleet = new ScriptedFleet()
            .Up(ScriptedFleet.Birth("a"))
            .Up(ScriptedFleet.Birth("b", "d-0"))
            .Up(ScriptedFleet.Birth("c", "d-1"));
        fleet.Wish("demo", ScriptedFleet.Job());
        fleet.Review();
        ReportAll(fleet);
        Assert.Equal("a", JobLifeTests.AgentOf(fleet, "aggregator_0"));

        Configure(fleet, """{"draining":["a"]}""");
        fleet.Review();
        Assert.Equal("a", JobLifeTests.AgentOf(fleet, "aggregator_0"));
        Assert.Empty(fleet.WorkersOf("a"));
        fleet.Pass(30);
        Assert.Equal("a", JobLifeTests.AgentOf(fleet, "aggregator_0"));

        fleet.Report("a", WorkPhase.Running);
        fleet.Review();
        Assert.Equal("b", JobLifeTests.AgentOf(fleet, "aggregator_0"));
        Assert.Contains(fleet.Events, what => what is { Event: "move", Worker: "aggregator_0", From: "a", To: "b", Attempt: 2 });
    }

    [Fact]
    public void A_trainer_whose_data_the_job_names_stays_on_a_drained_device()
    {
        var fleet = ScriptedFleet.Running();
        Configure(fleet, """{"draining":["b"]}""");
        fleet.Review().Pass(5);
        Assert.Equal(["trainer_1"], fleet.WorkersOf("b"));
    }

    [Fact]
    public void Work_that_no_other_device_can_do_stays_on_a_drained_one()
    {
        var fleet = ScriptedFleet.Running();
        Configure(fleet, """{"draining":["a","b"]}""");
        fleet.Review().Pass(5);
        Assert.Equal(3, fleet.WorkersOf("a").Count + fleet.WorkersOf("b").Count);
    }

    [Fact]
    public void Data_on_board_of_a_drained_device_ends_its_round_and_leaves_the_job()
    {
        var fleet = Rooms("a", "b", "c");
        Configure(fleet, """{"draining":["c"]}""");
        fleet.Review().Pass(5);
        Assert.Equal(["trainer_2"], fleet.WorkersOf("c"));

        fleet.PostOfJob("demo", JobLifeTests.AgentOf(fleet, "aggregator_0"), BulletinKind.Round, """{"round":2,"outcome":"completed"}""");
        fleet.Review();
        Assert.Empty(fleet.WorkersOf("c"));
    }

    [Fact]
    public void A_replacement_that_has_not_started_yet_finds_the_work_of_the_former_device()
    {
        var fleet = Rooms("a", "b", "c");
        fleet.Lose("c");
        Configure(fleet, """{"replaced":{"c":"d"},"forgotten":{"c":true}}""");
        fleet.Review();
        Assert.Equal(("d", "room-c"), Trainer(fleet, "trainer_2"));
        Assert.Equal(["trainer_2"], fleet.WorkersOf("d"));
        Assert.Contains("c", fleet.Core.Retired.Names);

        fleet.Up(ScriptedFleet.Birth("d", "room"));
        fleet.Review();
        Assert.Equal(["trainer_0", "trainer_1", "trainer_2"], Trainers(fleet));
        fleet.Restart();
        Assert.Equal(("d", "room-c"), Trainer(fleet, "trainer_2"));
    }

    [Fact]
    public void A_replacement_whose_data_has_joined_already_keeps_its_own_and_the_former_leaves()
    {
        var fleet = Rooms("a", "b", "c");
        fleet.Lose("c");
        fleet.Up(ScriptedFleet.Birth("d", "room"));
        fleet.Review();
        Assert.Equal(4, Trainers(fleet).Count);
        Configure(fleet, """{"replaced":{"c":"d"},"forgotten":{"c":true}}""");
        fleet.Review();
        Assert.Equal(["trainer_0", "trainer_1", "trainer_3"], Trainers(fleet));
        Assert.Equal(("d", "room-d"), Trainer(fleet, "trainer_3"));
    }

    [Fact]
    public void A_device_can_take_its_place_back()
    {
        var fleet = Rooms("a", "b", "c");
        Configure(fleet, """{"replaced":{"c":"d"},"forgotten":{"c":true}}""");
        fleet.Review();
        Configure(fleet, """{"replaced":{"d":"c"},"forgotten":{"d":true}}""");
        fleet.Review();
        Assert.Equal("c", Trainer(fleet, "trainer_2").Agent);
        Configure(fleet, """{"replaced":{"c":"d"},"forgotten":{"c":true}}""");
        fleet.Review();
        Assert.Equal("d", Trainer(fleet, "trainer_2").Agent);
    }

    private static ScriptedFleet Rooms(params string[] agents)
    {
        var fleet = agents.Aggregate(new ScriptedFleet(), (all, agent) => all.Up(ScriptedFleet.Birth(agent, "room")));
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"rooms","onBoard":"room"}]"""));
        fleet.Review();
        ReportAll(fleet);
        return fleet;
    }

    private static void ReportAll(ScriptedFleet fleet)
    {
        foreach (var agent in fleet.Core.Fleet.Agents.Select(agent => agent.Name).ToList())
        {
            fleet.Report(agent, WorkPhase.Running);
        }

        fleet.Review();
    }

    private static List<string> Trainers(ScriptedFleet fleet) =>
        [.. fleet.Core.Lives["demo"].Record.Workers.Where(worker => worker.Dataset is not null).Select(worker => worker.Id)];

    private static (string? Agent, string? Dataset) Trainer(ScriptedFleet fleet, string id) =>
        fleet.Core.Lives["demo"].Record.Workers.Where(worker => worker.Id == id).Select(worker => (worker.Agent, worker.Dataset)).Single();

    private static void Configure(ScriptedFleet fleet, string json) =>
        fleet.Post(fleet.Options.Name, BulletinKind.Config, Encoding.UTF8.GetBytes(json));
}
