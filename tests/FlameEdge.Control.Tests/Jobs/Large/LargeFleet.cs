using FlameEdge.Control.Fleet;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>Many agents with a dataset each, and a job for all of them in groups of 25.</summary>
internal static class LargeFleet
{
    public const string Job = """
        {"job":"demo","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"middle"},{"name":"top"}],
        "channels":[{"name":"leaves","pair":["trainer","middle"],"groupBy":{"label":"group"}},{"name":"trunk","pair":["middle","top"]}]},
        "datasets":[{"name":"rows","onBoard":"rows-*"}],"rounds":{"count":5},"fleet":{"lease":"10s"}}
        """;

    private const int AgentsInGroup = 25;

    public static string Name(int number) => $"gw-{number}";

    public static AgentBirth Birth(int number, int? group = null)
    {
        var labels = new Dictionary<string, string>(StringComparer.Ordinal) { ["group"] = $"g{group ?? (number / AgentsInGroup)}" };
        return ScriptedFleet.Birth(Name(number)) with { Datasets = [new($"rows-{number}", 4, labels)], DatasetCount = 1 };
    }

    public static ScriptedFleet Idle(int agents) =>
        Enumerable.Range(0, agents).Aggregate(new ScriptedFleet(), (fleet, number) => fleet.Up(Birth(number))).Review();

    public static ScriptedFleet Running(int agents)
    {
        var fleet = Idle(agents);
        fleet.Wish("demo", Job);
        fleet.Review();
        for (var number = 0; number < agents; number++)
        {
            fleet.Report(Name(number), WorkPhase.Running);
        }

        return fleet.Review().Review();
    }
}
