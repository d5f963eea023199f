namespace FlameEdge.Testing.Simulation;

/// <summary>The jobs of a simulated fleet, as JSON.</summary>
internal static class SimulatedJobs
{
    private const string Softmax = """ "model":{"kind":"softmax","input":[2],"classes":3},"training":{"learningRate":0.5} """;

    /// <param name="more">Further keys, each followed by a comma.</param>
    public static string Flat(int rounds, string more = "", string dataset = "room") =>
        $$"""
            {"job":"rooms",{{more}}"topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
             "channels":[{"name":"param","pair":["trainer","aggregator"]}]},
             "datasets":[{"name":"rooms","onBoard":"{{dataset}}"}],"rounds":{"count":{{rounds}},"deadline":"1m"},{{Softmax}}}
            """;

    public static string Repeating(int rounds) => Flat(rounds, """ "fleet":{"repeat":"1h"}, """);

    public static string Tree(int rounds) =>
        $$"""
            {"job":"rooms","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"hall"},{"name":"plant"}],
             "channels":[{"name":"rooms","pair":["trainer","hall"],"groupBy":{"label":"hall"} },{"name":"halls","pair":["hall","plant"]}]},
             "datasets":[{"name":"rooms","onBoard":"room"}],"rounds":{"count":{{rounds}},"deadline":"1m"},{{Softmax}}}
            """;

    public static string Canoe(int batches = 1_000_000) =>
        Sites($$""" "warmUp":{{Corners.WarmUp}},"classes":["c0","c1","c2"],"batches":{{batches}},"batchesPerSecond":0.1 """);

    public static string Live() => Sites(""" "live":true,"preset":"sensors" """);

    private static string Sites(string canoe) =>
        $$"""
            {"job":"rooms","seed":1,"topology":{"roles":[{"name":"site","isDataConsumer":true}],{{CanoeJobs.Serverless}}},
             "datasets":[{"name":"rooms","onBoard":"room"}],"model":{"kind":"mlp","hidden":[24,12]},"training":{"batchSize":16},
             "canoe":{ {{canoe}} } }
            """;
}
