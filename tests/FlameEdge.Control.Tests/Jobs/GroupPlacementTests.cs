using System.Text;
using System.Text.Json;
using CsCheck;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A group's workers run on the group's agents. Groups come from labels of agents, or name them.</summary>
public sealed class GroupPlacementTests
{
    private const string ByLabel = """{"label":"hall"}""";
    private const string Listed = """["north","south"]""";
    private const string OnBoard = """{"name":"logs","onBoard":"log"}""";
    private const string Devices = """{"name":"logs","devices":["press-1","press-2","press-3"],"path":"{device}.csv","label":"y"}""";
    private const string Named = """{"north":["press-1","press-2"],"south":["press-3"]}""";

    private static readonly string[] s_halls = ["north", "south", "east"];

    // Twelve different names, each with the number of workers that other jobs have there.
    private static readonly Gen<(string Name, int Load)[]> s_agents = Gen.Select(Gen.String[Gen.Char['a', 'z'], 1, 6], Gen.Int[0, 4])
        .Array[12]
        .Select(static agents => agents.Select(static (agent, at) => ($"{agent.Item1}-{at}", agent.Item2)).ToArray());

    [Fact]
    [Trait("group", "all")]
    public void The_aggregator_of_each_hall_runs_in_it_whatever_the_names_and_loads_also_after_a_loss() =>
        Gen.Select(s_agents, Gen.Int[0, 2].Array[12], Gen.Bool)
            .Seeded()
            .Sample(
                static (agents, drawn, isNamed) =>
                {
                    // Each hall has at least two agents.
                    var halls = agents
                        .Index()
                        .ToDictionary(static one => one.Item.Name, one => s_halls[one.Index < 6 ? one.Index % 3 : drawn[one.Index]]);
                    var fleet = new ScriptedFleet();
                    foreach (var (name, load) in agents)
                    {
                        var birth = Press(
                            name,
                            isNamed ? null : halls[name],
                            ["log", .. Enumerable.Range(0, load).Select(at => $"other-{name}-{at}")]
                        );
                        fleet.Up(birth);
                    }

                    fleet.Wish("other", ScriptedFleet.Job("other", """[{"name":"all","onBoard":"other-*"}]"""));
                    fleet.Review();
                    var groups = JsonSerializer.Serialize(halls.Keys.GroupBy(name => halls[name]).ToDictionary(static hall => hall.Key));
                    Submit(fleet, isNamed ? Tree(JsonSerializer.Serialize(s_halls), OnBoard, groups) : Tree(ByLabel));
                    Assert.All(s_halls, hall => Assert.Equal(hall, halls[AggregatorOf(fleet, hall)]));

                    var lost = AggregatorOf(fleet, "south");
                    fleet.Lose(lost);
                    fleet.Pass(30).Pass(1);
                    Assert.NotEqual(lost, AggregatorOf(fleet, "south"));
                    Assert.All(s_halls, hall => Assert.Equal(hall, halls[AggregatorOf(fleet, hall)]));
                },
                iter: 60,
                threads: 1
            );

    [Theory]
    [InlineData(Listed, OnBoard, Named)]
    [InlineData(Listed, OnBoard, """{"north":["log","log-press-2"],"south":["log-press-3"]}""")]
    [InlineData(Listed, Devices, Named)]
    [InlineData(
        ByLabel,
        """{"name":"logs","onBoard":"log","labels":{"hall":{"press-1":"north","press-2":"north","press-3":"south"}}}""",
        "null"
    )]
    public void A_job_can_name_the_agents_of_its_groups(string groupBy, string entry, string groups)
    {
        var fleet = Presses(null, null, null);

        Submit(fleet, Tree(groupBy, entry, groups));

        Assert.Equal(["north press-1", "north press-2", "south press-3"], TrainersOf(fleet));
        Assert.Equal("press-3", AggregatorOf(fleet, "south"));
        Assert.Null(fleet.Core.Lives["demo"].Members.Warning);
    }

    [Theory]
    [InlineData(OnBoard)]
    [InlineData(Devices)]
    public void A_job_waits_for_the_labels_of_its_agents_says_so_and_keeps_its_groups_when_they_change(string entry)
    {
        var fleet = Submit(Presses(null, null, null), Tree(ByLabel, entry));
        Assert.Contains(
            "missing on press-1, press-2, press-3: set it with `flame-edge fleet config press-1 --set labels.hall=",
            fleet.Status().Reason,
            StringComparison.Ordinal
        );

        fleet.Up(Press("press-1", "North")).Up(Press("press-2", "north")).Up(Press("press-3", "south")).Review();
        Assert.Equal(["north press-1", "north press-2", "south press-3"], TrainersOf(fleet));
        Assert.Equal("press-3", AggregatorOf(fleet, "south"));

        var documents = fleet.Documents.Count;
        fleet.Restart();
        fleet.Up(Press("press-3", "north")).Pass(30);
        Assert.Equal(["north press-1", "north press-2", "south press-3"], TrainersOf(fleet));
        Assert.Equal(documents, fleet.Documents.Count);
        var forAgents = JobTexts.Sound(fleet.Documents.Values.Last().Text.GetRawText());
        Assert.Equal(["north", "north", "south"], forAgents.Datasets.Values.Select(static dataset => dataset.Labels["hall"]));
    }

    [Fact]
    public void An_agent_without_the_label_does_not_stop_the_others_and_a_datasets_own_label_counts_first()
    {
        var own = Press("press-2", "north") with
        {
            Datasets = [new("log", 4, new Dictionary<string, string>(StringComparer.Ordinal) { ["hall"] = "south" })],
        };

        var fleet = Submit(Presses("north", null, null).Up(own), Tree(ByLabel));

        Assert.Equal(["north press-1", "south press-2"], TrainersOf(fleet));
        Assert.StartsWith("the tag 'hall' is missing on press-3:", fleet.Core.Lives["demo"].Members.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void A_named_agent_may_join_later_and_the_job_names_those_that_it_lacks_or_leaves_out()
    {
        var fleet = new ScriptedFleet().Up(Press("press-1")).Up(Press("press-2")).Up(Press("press-4"));

        var members = Submit(fleet, Tree(Listed, OnBoard, Named)).Core.Lives["demo"].Members;
        Assert.Equal(["north press-1", "north press-2"], TrainersOf(fleet));
        Assert.StartsWith("the job names press-3, but", members.Warning, StringComparison.Ordinal);

        fleet.Up(Press("press-3")).Review();
        Assert.Equal("press-3", AggregatorOf(fleet, "south"));
        Assert.StartsWith("no group names press-4,", members.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void A_job_whose_groups_are_entries_waits_until_each_has_data()
    {
        const string Entries = """{"name":"a","onBoard":"log"},{"name":"b","onBoard":"other"}""";

        var fleet = Submit(Presses(null, null), Tree(Listed, Entries, """{"north":["a"],"south":["b"]}"""));

        Assert.Empty(TrainersOf(fleet));
        Assert.Contains("'south' is empty", fleet.Status().Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_replacement_takes_the_place_of_a_named_agent_in_its_group()
    {
        var fleet = Submit(Presses(null, null, null), Tree(Listed, OnBoard, Named));
        fleet.Lose("press-3");
        fleet.Up(Press("spare")).Review();

        fleet.Post(
            "controller",
            BulletinKind.Config,
            Encoding.UTF8.GetBytes("""{"replaced":{"press-3":"spare"},"forgotten":{"press-3":true}}""")
        );
        fleet.Review();

        Assert.Equal(["north press-1", "north press-2", "south spare"], TrainersOf(fleet));
        Assert.Equal("spare", AggregatorOf(fleet, "south"));
    }

    [Fact]
    public void The_aggregator_of_a_hall_without_power_stays_there()
    {
        var fleet = Submit(Presses("north", "north", "south"), Tree(ByLabel));

        fleet.Lose("press-3");
        fleet.Pass(30).Pass(1);

        Assert.Equal("press-3", AggregatorOf(fleet, "south"));
    }

    [Fact]
    public void A_server_with_the_label_takes_the_aggregator_and_a_plan_warns_if_no_agent_of_the_group_fits()
    {
        AgentBirth[] presses = [Press("press-1", "north"), Press("press-3", "south") with { Programs = ["trainer"] }];
        var otherLabel = Press("a-server", null, []) with
        {
            Labels = new Dictionary<string, string>(StringComparer.Ordinal) { ["wing"] = "south" },
        };

        var outside = SouthOf(Tree(ByLabel), [.. presses, otherLabel]);
        var inside = SouthOf(Tree(ByLabel), [.. presses, otherLabel, Press("server", "south", [])]);

        Assert.StartsWith("outside its group 'south': no agent of the group fits (", outside.Outside, StringComparison.Ordinal);
        Assert.Equal(("server", null), (inside.Agent, inside.Outside));
    }

    [Fact]
    public void Each_level_of_a_deep_tree_runs_above_its_own_data()
    {
        const string Job = """
            {"job":"demo","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"hall"},{"name":"works"},{"name":"top"}],
            "channels":[{"name":"a","pair":["trainer","hall"],"groupBy":{"label":"hall"}},
            {"name":"b","pair":["hall","works"],"groupBy":{"label":"town"}},{"name":"c","pair":["works","top"]}]},
            "datasets":[{"name":"logs","onBoard":"log"}]}
            """;
        AgentBirth[] agents =
        [
            Press("idle", null, []),
            .. from town in (string[])["ulm", "bonn"]
            from hall in (string[])["1", "2"]
            select Press($"{town}-{hall}") with
            {
                Labels = new Dictionary<string, string>(StringComparer.Ordinal) { ["town"] = town, ["hall"] = town + hall },
            },
        ];

        var workers = PlanOf(Job, agents).Workers.ToLookup(static one => one.Worker.Role.Value);

        Assert.Equal((4, 2), (workers["hall"].Count(), workers["works"].Count()));
        Assert.All(workers["hall"], static one =>
            Assert.Equal(one.Worker.Groups[new("a")].Value, one.Agent?.Replace("-", "", StringComparison.Ordinal))
        );
        Assert.All(workers["works"], static one =>
            Assert.StartsWith(one.Worker.Groups[new("b")].Value, one.Agent, StringComparison.Ordinal)
        );
        Assert.Equal("idle", Assert.Single(workers["top"]).Agent);
    }

    [Fact]
    public void The_directory_of_a_group_of_sites_runs_among_them()
    {
        const string Job = """
            {"job":"demo","topology":{"roles":[{"name":"site","isDataConsumer":true,"program":"site"},
            {"name":"directory","program":"directory"}],
            "channels":[{"name":"metadata","pair":["site","directory"],"groupBy":{"label":"hall"}},
            {"name":"packet","pair":["site","site"],"groupBy":{"label":"hall"}}]},
            "datasets":[{"name":"logs","onBoard":"log"}],"model":{"kind":"mlp"}}
            """;
        AgentBirth[] agents = [Press("a", "north"), Press("b", "north"), Press("c", "south"), Press("idle", null, [])];

        var plan = PlanOf(Job, [.. agents.Select(static agent => agent with { Programs = ["site", "directory"] })]);

        Assert.Equal(["a", "c"], plan.Workers.Where(static one => one.Worker.Dataset is null).Select(static one => one.Agent));
    }

    private static AgentBirth Press(string name, string? hall = null, string[]? datasets = null) =>
        ScriptedFleet.Birth(name, datasets ?? ["log"]) with
        {
            Labels = hall is null ? [] : new Dictionary<string, string>(StringComparer.Ordinal) { ["hall"] = hall },
        };

    private static ScriptedFleet Presses(params string?[] halls) =>
        halls.Index().Aggregate(new ScriptedFleet(), static (fleet, hall) => fleet.Up(Press($"press-{hall.Index + 1}", hall.Item)));

    private static string Tree(string groupBy, string entry = OnBoard, string groups = "null") =>
        $$"""
            {"job":"demo","topology":{"roles":[{"name":"trainer","isDataConsumer":true,"datasets":{{groups}}},
            {"name":"hall"},{"name":"plant"}],
            "channels":[{"name":"param","pair":["trainer","hall"],"groupBy":{{groupBy}}},{"name":"halls","pair":["hall","plant"]}]},
            "datasets":[{{entry}}],"fleet":{"lease":"10s"} }
            """;

    private static ScriptedFleet Submit(ScriptedFleet fleet, string job)
    {
        fleet.Wish("demo", job);
        fleet.Review();
        Assert.True(fleet.Core.Lives.ContainsKey("demo"), fleet.Status().Reason);
        return fleet;
    }

    private static string AggregatorOf(ScriptedFleet fleet, string hall) =>
        fleet.Core.Lives["demo"].Record.Workers.Single(worker => worker.Role.Value == "hall" && worker.Groups["param"] == hall).Agent
        ?? "none";

    private static IEnumerable<string> TrainersOf(ScriptedFleet fleet) =>
        fleet
            .Core.Lives["demo"]
            .Record.Workers.Where(static worker => worker.Dataset is not null)
            .Select(static worker => $"{worker.Groups["param"]} {worker.Agent}")
            .Order(StringComparer.Ordinal);

    private static FleetPlan PlanOf(string job, AgentBirth[] agents) =>
        FleetPlan.Of(
            Expansion.Expand(Assert.IsType<JobSpec>(PatternFilling.Fill(JsonElement.Parse(job), agents))),
            [.. agents.Select(static agent => new PlacementOffer(agent))]
        );

    private static PlannedWorker SouthOf(string job, AgentBirth[] agents) =>
        PlanOf(job, agents).Workers.Single(static one => one.Worker.Dataset is null && one.Worker.Groups.Values.Contains(new("south")));
}
