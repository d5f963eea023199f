using System.Globalization;

namespace FlameEdge.Testing.Simulation;

/// <summary>A job in one of the topologies of docs/topologies.md, for four or more gateways in two halls.</summary>
internal sealed record DrawnJob(string Topology, int Rounds)
{
    private const string ByHall = ""","groupBy":{"label":"hall"}""";

    public static IReadOnlyList<string> Topologies { get; } =
    ["flat", "tree", "ring", "rings below", "replicas", "coordinator", "asynchronous", "groups", "two rings"];

    public double LearningRate { get; init; } = 0.5;

    /// <summary>True to repeat it, if its topology allows that.</summary>
    public bool Repeats { get; init; }

    public bool HasCanary { get; init; }

    public bool HasRing => Topology.Contains("ring", StringComparison.Ordinal);

    /// <summary>The group of each of its results.</summary>
    public IReadOnlyList<string?> Groups => Topology is "groups" or "two rings" ? ["north", "south"] : [null];

    public override string ToString() => FormattableString.Invariant($"{Topology}, {Rounds} rounds at a rate of {LearningRate} {Fleet()}");

    public string ToJson()
    {
        var (roles, channels) = Graph();

        // A hall of two must go on when one of them stays away.
        var quorum = Topology is "flat" or "ring" or "asynchronous" ? "" : ""","quorum":1""";
        return $$"""
            {"job":"rooms","fleet":{ {{Fleet()}} },"datasets":[{"name":"rooms","onBoard":"room"}],
             "topology":{"roles":[{{string.Join(',', roles.Prepend(Role("trainer", ""","isDataConsumer":true""")))}}],
              "channels":[{{string.Join(',', channels)}}]},
             "rounds":{"count":{{Rounds}},"deadline":"1m"{{quorum}} },"model":{"kind":"softmax","input":[2],"classes":3},
             "training":{"learningRate":{{LearningRate.ToString(CultureInfo.InvariantCulture)}} } }
            """;
    }

    private static string Role(string name, string more = "") => $$"""{"name":"{{name}}"{{more}} }""";

    private static string Channel(string lower, string upper, string more = "") =>
        $$"""{"name":"{{lower}}-{{upper}}","pair":["{{lower}}","{{upper}}"]{{more}} }""";

    private string Fleet() =>
        string.Join(
            ',',
            new[]
            {
                Repeats && Groups.Count == 1 && Topology != "ring" ? "\"repeat\":\"1h\"" : null,
                HasCanary ? "\"canary\":1" : null,
            }.OfType<string>()
        );

    private (string[] Roles, string[] Channels) Graph()
    {
        string[] replicas = [Role("hall", ""","replica":2"""), Role("plant")];
        string[] levels = [Channel("trainer", "hall"), Channel("hall", "plant")];
        return Topology switch
        {
            "flat" => ([Role("plant")], [Channel("trainer", "plant")]),
            "tree" => ([Role("hall"), Role("plant")], [Channel("trainer", "hall", ByHall), Channel("hall", "plant")]),
            "ring" => ([], [Channel("trainer", "trainer")]),
            "rings below" => ([Role("plant")], [Channel("trainer", "trainer", ByHall), Channel("trainer", "plant")]),
            "replicas" => (replicas, levels),
            "coordinator" => (
                [.. replicas, Role("planner", ""","program":"coordinator" """)],
                [.. levels, Channel("trainer", "planner"), Channel("hall", "planner"), Channel("plant", "planner")]
            ),
            "asynchronous" => (
                [Role("plant", ""","program":"asynchronous-aggregator","settings":{"buffer":3}""")],
                [Channel("trainer", "plant")]
            ),
            "groups" => ([Role("plant")], [Channel("trainer", "plant", ByHall)]),
            "two rings" => ([], [Channel("trainer", "trainer", ByHall)]),
            _ => throw new InvalidOperationException($"There is no topology '{Topology}'."),
        };
    }
}
