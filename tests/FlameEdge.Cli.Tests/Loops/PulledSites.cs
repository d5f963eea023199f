using FlameEdge.Models.Loops;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Loops;

/// <summary>The files of a job for <c>tests/python/pull.py</c>, with three sites of 10, 20 and 70 rows.</summary>
internal static class PulledSites
{
    /// <summary>The mean target is 5.4, and three rounds go seven eighths of the way from 0.1.</summary>
    public const double FedAvg = 5.4 - (5.3 / 8);

    public static string Script => Path.Combine(SharedData.RepositoryRoot, "tests", "python", "pull.py");

    /// <summary>Writes the data, the first weights and the job, and returns the job's path.</summary>
    public static string Write(string folder)
    {
        foreach (var (site, rows) in new[] { ("a", 10), ("b", 20), ("c", 70) })
        {
            File.WriteAllText(Path.Combine(folder, $"{site}.rows"), $"{rows}");
        }

        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = [0.1f, 0.1f] }).Save(Path.Combine(folder, "first.safetensors"));
        File.WriteAllText(
            Path.Combine(folder, "job.yaml"),
            """
            job: own
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: top }]
              channels: [{ name: up, pair: [trainer, top] }]
            datasets: [{ name: sites, devices: [a, b, c], format: own, path: "{device}.rows" }]
            model: { kind: own, trainer: mine, path: first.safetensors }
            rounds: { count: 3, quorum: all }
            """
        );
        return Path.Combine(folder, "job.yaml");
    }

    /// <summary>A weight of the result in a folder.</summary>
    public static float Learned(string folder, string name = "w")
    {
        var weights = new Dictionary<string, float[]> { [name] = new float[2] };
        new ArrayWeights(weights).Load(Path.Combine(folder, "model.safetensors"));
        return weights[name][1];
    }
}
