using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Watching;

/// <summary>
/// Adds the sensors that a search finds to the agent's settings. Sensors that send rarely are added while the agent runs.
/// </summary>
/// <param name="listen">The time to listen before the first proposal.</param>
internal sealed class FoundSensors(SensorSearch search, GatewayFile file, TimeSpan listen, WatchScreen screen, TimeProvider time)
{
    private static readonly TimeSpan s_slowest = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(30);

    /// <summary>Listens, shows the sensors found, and adds them to the settings. A new file is written only after listening.</summary>
    public async Task ListenAsync(string agent, CancellationToken cancellationToken)
    {
        screen.Line($"Listening for sensors for {listen.TotalSeconds:0.#} s.");
        await Task.Delay(listen, time, cancellationToken);
        var proposal = search.Propose(file.Exists ? file.ReadJson() : null);
        screen.Write(output => ProposalText.Write(proposal, listen, output));
        if (!file.Exists)
        {
            file.Create(agent);
        }

        Add(proposal.Datasets);
        screen.Line($"Devices that first send within {s_slowest.TotalMinutes} minutes are added.");
    }

    /// <summary>Adds further datasets for 15 minutes, ends the search, and waits until it is cancelled.</summary>
    /// <param name="changed">Receives the configuration after each addition.</param>
    public async Task AddSlowSendersAsync(Action<AgentConfiguration> changed, CancellationToken cancellationToken)
    {
        for (var waited = TimeSpan.Zero; waited < s_slowest; waited += s_checkInterval)
        {
            await Task.Delay(s_checkInterval, time, cancellationToken);
            try
            {
                AddNewDatasets(changed);
            }
            catch (Exception error) when (error is TopologyException or StateException or IOException)
            {
                screen.Warn($"no further devices are added: {error.Message}");
                break;
            }
        }

        await search.DisposeAsync();
        await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
    }

    private void AddNewDatasets(Action<AgentConfiguration> changed)
    {
        if (search.Propose(file.ReadJson()).Datasets is { Count: > 0 } found)
        {
            Add(found);
            changed(file.Read());
            found.ToList().ForEach(dataset => screen.News($"Added {dataset.Name}: {NamesOf(dataset)}"));
        }
    }

    private static string NamesOf(ProposedDataset dataset) =>
        dataset.Devices.Count > 1 ? $"{dataset.Devices[0]} and {dataset.Devices.Count - 1} more" : string.Concat(dataset.Devices);

    private void Add(IReadOnlyList<ProposedDataset> datasets)
    {
        if (datasets.Count > 0)
        {
            file.Add([
                .. datasets.Select(static dataset => ("telemetry", dataset.Telemetry)),
                .. datasets.Select(static dataset => ("monitors", dataset.Monitor)),
            ]);
        }
    }
}
