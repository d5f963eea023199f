using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Metrics;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>A fleet as its controller reports it to monitoring.</summary>
public sealed class FleetMetricsTests
{
    [Fact]
    public async Task A_controller_reports_the_agents_figures_and_its_jobs()
    {
        await using var bench = new ControllerBench();
        await bench.UpAsync("metered-a", "d-0");
        bench.Start();
        using var probe = new MetricsProbe();
        await bench.UntilAsync(() => Last("flameedge.agent.up") == 1, "the agent is not reported");
        await bench.WishAsync($$"""{"state":"running","text":{{ScriptedFleet.Job("metered")}}}""", "metered");
        await PostAsync(bytes: 1000, windows: 5);
        await PostAsync(bytes: 1400, windows: 8);
        await PostAsync(bytes: 100, windows: 9); // Midnight.

        await bench.UntilAsync(() => Last("flameedge.agent.network.io") == 500, "its bytes are not added up");
        Assert.Equal(3, Last("flameedge.agent.alarm.count"));
        Assert.Equal(50_000_000, Last("flameedge.agent.memory.usage"));
        Assert.Equal(0.25, Last("flameedge.agent.cpu.utilization"));
        Assert.Equal(61.5, Last("flameedge.agent.temperature"));
        Assert.Equal(4, probe.Read("flameedge.live.windows", "flameedge.dataset.name", "metered-presses").Sum(one => one.Value));
        await bench.UntilAsync(
            () => probe.Read("flameedge.job.round", "flameedge.job.name", "metered").Count > 0,
            "its job is not reported"
        );

        double? Last(string instrument) =>
            probe.Read(instrument, "flameedge.agent.name", "metered-a") is [.., var last] ? last.Value : null;

        Task PostAsync(long bytes, long windows) =>
            bench.PostAsync(
                BulletinTopic.OfFleet(new AgentId("metered-a"), BulletinKind.Metrics),
                FleetJson.Write(Figures("metered-a", bytes, windows), FleetJson.Default.AgentMetrics)
            );
    }

    [Fact]
    public async Task A_controller_reports_each_problem()
    {
        await using var bench = new ControllerBench();
        bench.Start();
        using var probe = new MetricsProbe();

        await bench.WishAsync(ScriptedFleet.Job("unplaced", fleet: """{"patience":"1s"}"""), "unplaced");

        await bench.UntilAsync(() => Open().Count > 0, "the job is not reported");
        Assert.Contains("flameedge.problem.kind=failed-job", Open()[0].Tags);
        Assert.Contains(probe.Read("flameedge.problems", "flameedge.problem.kind", "failed-job"), static one => one.Value >= 1);

        IReadOnlyList<MetricsProbe.Measured> Open() => probe.Read("flameedge.problem.open", "flameedge.job.name", "unplaced");
    }

    [Fact]
    public void Only_the_first_agents_have_series_and_all_of_them_count()
    {
        var fleet = new ScriptedFleet();
        foreach (var agent in new[] { "c", "d", "b" })
        {
            fleet.Up(ScriptedFleet.Birth(agent, "d-0")).Review();
        }

        var measured = new HashSet<string>(StringComparer.Ordinal);
        Assert.Equal(["b", "c"], Count().Each.Select(agent => agent.Agent));
        fleet.Up(ScriptedFleet.Birth("a", "d-0"));
        fleet.Lose("d");
        fleet.Lose("c");
        fleet.Pass(10);

        var figures = Count();
        Assert.Equal([("b", true), ("c", false)], figures.Each.Select(agent => (agent.Agent, agent.IsUp)));
        Assert.Equal((2, 2), (figures.Agents["up"], figures.Agents["lost"]));
        Assert.All(Enum.GetNames<JobPhase>(), phase => Assert.Equal(0, figures.Jobs[phase.ToLowerInvariant()]));

        FleetFigures Count() => FleetFigures.Of(fleet.Core, new(fleet.Clock, ScriptedFleet.Start + fleet.Clock), measured, most: 2);
    }

    [Fact]
    public void What_an_agent_invents_makes_no_series()
    {
        var fleet = new ScriptedFleet();
        fleet.Up(ScriptedFleet.Birth("a", "d-0")).Review();
        fleet.Core.Fleet.Find("a")!.Figures = new(
            Figures("a", 0, 0) with
            {
                Alarms = new Dictionary<string, int> { ["silent"] = 2, ["x17"] = 1 },
            }
        );

        var figures = FleetFigures.Of(fleet.Core, new(fleet.Clock, ScriptedFleet.Start), [], most: 2);

        Assert.Equal(["class", "limit", "silent", "state", "test", "unusual"], figures.Alarms.Keys.Order(StringComparer.Ordinal));
        Assert.Equal(2, figures.Alarms["silent"]);
    }

    [Fact]
    public void Each_round_that_the_top_aggregator_reports_is_recorded_once()
    {
        const string First = """
            "round":1,"outcome":"completed","seconds":2.5,"counted":7,"workers":12,
            "notCounted":[{"worker":"t1","verdict":"late"},{"worker":"t2","verdict":"late"},{"worker":"t3","verdict":"x17"}]
            """;
        using var probe = new MetricsProbe();
        var fleet = new ScriptedFleet();
        fleet.Up(ScriptedFleet.Birth("far-top", "d-0", "d-1")).Up(ScriptedFleet.Birth("far-idle")).Review();
        fleet.Lose("far-idle");
        fleet.Pass(10).Wish("reported", ScriptedFleet.Job("reported"));
        fleet.Review().Report("far-top", WorkPhase.Running);
        fleet.Review();

        Report("far-top", First);
        Report("far-top", """ "round":2,"outcome":"no-quorum","seconds":60,"counted":0,"workers":0 """);
        Report("far-top", First + """, "accuracy":0.75,"loss":1.5""");
        Report("far-idle", """ "round":3,"outcome":"completed","seconds":1,"accuracy":1 """);

        Assert.Equal([2.5, 60], Read("flameedge.round.duration").Select(one => one.Value));
        Assert.Equal([0.75], Read("flameedge.round.accuracy").Select(one => one.Value));
        Assert.Equal([1.5, 1.5], Read("flameedge.job.loss").Concat(Read("flameedge.round.loss")).Select(one => one.Value));
        Assert.Equal((7, 2, 3), (Updates("counted"), Updates("late"), Updates("other")));

        void Report(string agent, string keys) => fleet.PostOfJob("reported", agent, BulletinKind.Round, $"{{{keys.Trim()}}}");

        IReadOnlyList<MetricsProbe.Measured> Read(string instrument) => probe.Read(instrument, "flameedge.job.name", "reported");

        int Updates(string verdict) =>
            (int)Read("flameedge.updates").Where(one => one.Tags.Contains($"flameedge.update.verdict={verdict}")).Sum(one => one.Value);
    }

    private static AgentMetrics Figures(string agent, long bytes, long windows) =>
        new()
        {
            Agent = agent,
            Incarnation = 1,
            BytesToday = bytes,
            MemoryBytes = 50_000_000,
            Processor = 0.25,
            TemperatureCelsius = 61.5,
            Workers = new Dictionary<string, int>(),
            Alarms = new Dictionary<string, int> { ["silent"] = 1, ["class"] = 2 },
            Devices = new Dictionary<string, int>
            {
                ["normal"] = 4,
                ["alarm"] = 2,
                ["silent"] = 1,
            },
            Windows = new Dictionary<string, long> { ["metered-presses"] = windows },
        };
}
