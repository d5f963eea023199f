using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Telemetry datasets that have classes but no labelled row.</summary>
public sealed class UnlabelledDatasetTests
{
    private const string Presses = """[{"name":"presses","onBoard":"press-*"}]""";
    private const string LiveJob = $$"""
        {"job":"demo","topology":{"roles":[{"name":"site","isDataConsumer":true}],
        "channels":[{"name":"metadata","pair":["site","site"],"funcTags":{"site":["announce"]} },
        {"name":"packet","pair":["site","site"],"funcTags":{"site":["exchange"]} }]},
        "datasets":{{Presses}},"model":{"kind":"mlp","hidden":[8]},"canoe":{"live":true} }
        """;

    private readonly ScriptedFleet _fleet = new ScriptedFleet().Up(Gateway(1)).Up(Gateway(2));

    [Fact]
    public void A_live_job_takes_them_also_from_an_agent_that_comes_later()
    {
        _fleet.Wish("demo", LiveJob);
        _fleet.Review().Pass(5);
        _fleet.Up(Gateway(3)).Pass(5);

        Assert.Equal(["gw-1", "gw-2", "gw-3"], _fleet.Core.Lives["demo"].Record.Workers.Select(static worker => worker.Agent).Order());
    }

    [Fact]
    public void A_federated_job_waits_for_labelled_rows()
    {
        _fleet.Wish("demo", ScriptedFleet.Job(datasets: Presses));
        _fleet.Review().Pass(5);

        Assert.Equal((JobPhase.Waiting, "no agent has a dataset press-* on board"), (_fleet.Status().State, _fleet.Status().Reason));
    }

    private static AgentBirth Gateway(int number) =>
        ScriptedFleet.Birth($"gw-{number}") with
        {
            Programs = ["site", "trainer", "aggregator"],
            Unlabelled = [$"press-{number}"],
        };
}
