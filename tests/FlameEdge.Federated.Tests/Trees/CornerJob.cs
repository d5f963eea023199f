using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees;

/// <summary>A job with trees on four devices. A row is faulty if both of its first two features are high; the third is noise.</summary>
internal static class CornerJob
{
    public const int Trees = 25;
    public const int Rounds = Trees + 3;

    /// <summary>Accuracy of the most frequent class is 0.75, and that of the best straight line about 0.9.</summary>
    public const double Good = 0.96;

    private const int RowsPerDevice = 300;
    private const int Features = 3;

    public static JobPlan Star(string job = "", string channel = "") =>
        Plan(job, """{ "name": "aggregator" }""", $$"""{ "name": "param", "pair": ["trainer", "aggregator"]{{channel}} }""");

    public static JobPlan Tiers(string job = "", string middle = "", string lower = "", string roles = "", string channels = "") =>
        Plan(
            job,
            $$"""{ "name": "middle"{{middle}} }, { "name": "aggregator" }{{roles}}""",
            $$"""
            { "name": "param", "pair": ["trainer", "middle"]{{lower}} },
            { "name": "up", "pair": ["middle", "aggregator"] }{{channels}}
            """
        );

    /// <summary>Standardized rows, different for each dataset.</summary>
    public static Dataset Rows(DatasetSpec dataset)
    {
        var random = new PortableRandom((ulong)dataset.Id.Value.Sum(letter => letter));
        float[] values = [.. Enumerable.Range(0, RowsPerDevice * Features).Select(_ => (float)random.Normal())];
        int[] labels = [.. values.Chunk(Features).Select(row => row[0] > 0 && row[1] > 0 ? 1 : 0)];
        return new Dataset(dataset.Id.Value, [Features], 2, values, labels);
    }

    private static JobPlan Plan(string job, string roles, string channels) =>
        Expansion.Expand(
            JobTexts.Sound(
                $$"""
                {
                  "job": "corner", "seed": 5, "backend": "memory", "evaluation": "test", {{job}}
                  "topology": { "roles": [{ "name": "trainer", "isDataConsumer": true }, {{roles}}], "channels": [{{channels}}] },
                  "datasets": [
                    { "name": "d-0", "labels": { "hall": "a" } }, { "name": "d-1", "labels": { "hall": "a" } },
                    { "name": "d-2", "labels": { "hall": "b" } }, { "name": "d-3", "labels": { "hall": "b" } }, "test"],
                  "model": { "kind": "trees", "trees": {{Trees}}, "depth": 3 }
                }
                """
            )
        );
}
