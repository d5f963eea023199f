using System.Text.Json.Nodes;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Plants;

/// <summary>A public data set of a plant, with what <c>references.json</c> records about it.</summary>
internal sealed class PlantSet(string name, JsonNode about)
{
    /// <summary>All sets of the reference data; none if the folder is absent.</summary>
    public static IReadOnlyList<PlantSet> All { get; } = SharedData.IsAbsent ? [] : Read();

    public string Name => name;

    /// <summary>True if the figure is a mean absolute error, and false for macro F1.</summary>
    public bool IsNumber => $"{about["figure"]}" == "mae";

    public double Goal => (double)about["goal"]!;

    /// <summary>Rows that no job names.</summary>
    public string TestFile => PathOf("test.csv.gz");

    /// <summary>The figure of another method on the same rows.</summary>
    public double Reference(string method) => (double)about["references"]![method]!;

    public bool IsReachedBy(double figure) => IsNumber ? figure <= Goal : figure >= Goal;

    /// <summary>Copies the devices' files to a folder, and writes the set's job there with trees in place of its network.</summary>
    public string WriteJob(TemporaryFolder folder)
    {
        foreach (var device in about["devices"]!.AsArray())
        {
            File.Copy(PathOf($"{device}.csv.gz"), folder[$"{device}.csv.gz"]);
        }

        File.WriteAllLines(folder["job.yaml"], File.ReadLines(PathOf("job.yaml")).SelectMany(ForTrees));
        return folder["job.yaml"];
    }

    private static List<PlantSet> Read() =>
        [
            .. JsonNode.Parse(File.ReadAllText(SharedData.Path("data", "plants", "references.json")))!["sets"]!
                .AsObject()
                .Select(set => new PlantSet(set.Key, set.Value!)),
        ];

    private string[] ForTrees(string line) =>
        line.Split(':')[0] switch
        {
            "training" or "rounds" => [],
            "model" => ["model: { kind: trees }"],
            "    label" => [line, .. NewKeys()],
            _ => [line],
        };

    private IEnumerable<string> NewKeys()
    {
        var ignored = new[] { about["ignore"], about["leftOut"] }.SelectMany(list => list?.AsArray() ?? []).ToList();
        if (ignored.Count > 0)
        {
            yield return $"    ignore: [{string.Join(", ", ignored.Select(column => column!.ToJsonString()))}]";
        }

        if (about["window"] is { } samples)
        {
            yield return $"    window: {{ samples: {samples} }}";
        }
    }

    private string PathOf(string file) => SharedData.Path("data", "plants", name, file);
}
