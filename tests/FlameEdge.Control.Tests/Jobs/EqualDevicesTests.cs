using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Fleets in which every device calls its data by the same name.</summary>
public class EqualDevicesTests
{
    private static readonly string s_job = ScriptedFleet.Job(datasets: """[{"name":"rooms","onBoard":"room"}]""");

    [Fact]
    public void Each_device_has_a_dataset_of_its_own_under_the_same_name()
    {
        var fleet = Fleet("kitchen-1", "kitchen-2", "kitchen-3");
        fleet.Wish("demo", s_job);
        fleet.Review();

        Assert.Equal([("room", "kitchen-1"), ("room-kitchen-2", "kitchen-2"), ("room-kitchen-3", "kitchen-3")], Trainers(fleet));
        var document = FleetJson.Read(fleet.Last.Content.Single().Content, FleetJson.Default.JobDocument)!;
        Assert.Equal(new Dictionary<string, string> { ["room-kitchen-2"] = "room", ["room-kitchen-3"] = "room" }, document.OnBoard);
    }

    [Fact]
    public void Names_do_not_change_when_devices_come_and_go_and_none_is_given_twice()
    {
        var fleet = Fleet("b", "c");
        fleet.Wish("demo", s_job);
        fleet.Review();
        fleet.Up(Birth("a"));
        fleet.Review();
        Assert.Equal([("room", "b"), ("room-c", "c"), ("room-a", "a")], Trainers(fleet));

        fleet.Up(ScriptedFleet.Birth("b"));
        fleet.Review();
        fleet.Up(Birth("b"));
        fleet.Review();
        Assert.Equal([("room-c", "c"), ("room-a", "a"), ("room", "b")], Trainers(fleet));
        fleet.Restart();
        Assert.Equal([("room-c", "c"), ("room-a", "a"), ("room", "b")], Trainers(fleet));
    }

    [Fact]
    public void Long_names_are_cut_and_stay_different()
    {
        var device = new string('d', 34);
        var fleet = Fleet("a", $"{device}-1", $"{device}-2");
        fleet.Wish("demo", s_job);
        fleet.Review();
        var names = Trainers(fleet).Select(trainer => trainer.Dataset).ToList();
        Assert.Equal(3, names.Distinct().Count());
        Assert.All(names, name => Assert.InRange(name.Length, 1, 36));
    }

    [Fact]
    public void A_name_of_the_job_itself_is_not_given_to_a_device()
    {
        var fleet = Fleet("a");
        fleet.Wish(
            "demo",
            ScriptedFleet.Job(datasets: """[{"name":"room","path":"x.csv","label":"y"},{"name":"rooms","onBoard":"room"}]""")
        );
        fleet.Review();
        Assert.Contains(("room-a", "a"), Trainers(fleet));
    }

    [Fact]
    public void Data_of_a_lost_device_does_not_move_to_another_that_has_data_of_the_same_name()
    {
        var fleet = Fleet("a", "b", "c");
        fleet.Wish("demo", s_job);
        fleet.Review();
        foreach (var agent in new[] { "a", "b", "c" })
        {
            fleet.Report(agent, WorkPhase.Running);
        }

        fleet.Lose("b");
        fleet.Pass(60);
        Assert.Contains(("room-b", "b"), Trainers(fleet));
        Assert.Equal(1, fleet.Status().MissingCount);
    }

    private static AgentBirth Birth(string agent) => ScriptedFleet.Birth(agent, "room");

    private static ScriptedFleet Fleet(params string[] agents) =>
        agents.Aggregate(new ScriptedFleet(), (fleet, agent) => fleet.Up(Birth(agent)));

    private static IReadOnlyList<(string Dataset, string? Agent)> Trainers(ScriptedFleet fleet) =>
        [
            .. fleet
                .Core.Lives["demo"]
                .Record.Workers.Where(worker => worker.Dataset is not null)
                .Select(worker => (worker.Dataset!, worker.Agent)),
        ]; // not null: just asked
}
