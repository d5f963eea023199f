using System.Text.Json.Nodes;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Replaying;

/// <summary>The parts of an agent's configuration that a replay uses.</summary>
/// <param name="Settings">One dataset with its monitor.</param>
/// <param name="State">The agent's state folder.</param>
internal sealed record AgentFile(ReplaySettings Settings, string State)
{
    private const int LargestBytes = 1 << 20;

    /// <summary>Reads a configuration with its drop-in files, or a list of telemetry datasets.</summary>
    /// <param name="dataset">The dataset's name; null if the file has only one.</param>
    /// <exception cref="TopologyException">The file cannot be read, or lacks the dataset.</exception>
    public static AgentFile Read(string path, string? dataset)
    {
        var agent = new AgentConfiguration(LayersOf(path), new());
        var datasets = ItemsOf(agent, "telemetry");
        if (datasets.Count == 0)
        {
            throw new TopologyException(
                agent.Problems is [var problem, ..]
                    ? problem.Message
                    : $"{path} has no dataset under 'telemetry'; name an agent's configuration, or leave --telemetry out"
            );
        }

        var names = datasets.ConvertAll(static item => $"{item["name"]}");
        var at = dataset is null && names.Count == 1 ? 0 : names.IndexOf(dataset ?? string.Empty);
        if (at < 0)
        {
            var lack = dataset is null ? "several datasets" : $"no dataset '{dataset}'";
            throw new TopologyException($"{path} has {lack}; choose one with --dataset: {string.Join(", ", names)}");
        }

        var settings = ReplaySettings.Of(names[at], datasets[at]);
        var monitor = ItemsOf(agent, "monitors").Find(item => $"{item["dataset"]}" == names[at]);
        return new(settings with { Monitor = monitor ?? settings.Monitor }, agent.Settings.State);
    }

    private static IReadOnlyList<ConfigLayer> LayersOf(string path)
    {
        if (new FileInfo(path.Length == 0 ? "." : path) is not { Exists: true, Length: <= LargestBytes })
        {
            throw new TopologyException($"--telemetry {path}: there is no such file of up to a megabyte; name an agent's configuration");
        }

        return SpecFile.ReadBytes(path, new()) is { } bytes && JsonSpecReader.Read(bytes, path, new()) is SpecSequence list
            ? [ConfigLayer.OfCommandLine([("telemetry", ConfigText.Json(list), path)])]
            : ConfigSources.LayersOf(path);
    }

    private static List<JsonObject> ItemsOf(AgentConfiguration agent, string list) =>
        [
            .. ((agent.Values.GetValueOrDefault(list)?.Node as SpecSequence)?.Items ?? [])
                .OfType<SpecMapping>()
                .Select(static item => JsonNode.Parse(ConfigText.Json(item)) as JsonObject ?? []),
        ];
}
