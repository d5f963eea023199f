using FlameEdge.Cli.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching.Demo;

/// <summary><c>watch --demo</c>: runs a broker, a simulated plant and a scenario in one process. It leaves no file behind.</summary>
/// <param name="parts">The program's engines and roles.</param>
internal sealed class DemoCommand(HostParts parts, WatchScreen screen, TimeProvider time)
{
    private bool _hasSucceeded;

    /// <summary>The scenario's timeout. The scenario takes about a minute; with the shutdown, the demo ends within 90 s.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(85);

    /// <summary>If set, the plant keeps running after the scenario and serves a page with these settings.</summary>
    public PageSettings? Page { get; init; }

    /// <summary>Plays the scenario.</summary>
    /// <exception cref="JobFailedException">The scenario failed or timed out.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("flame-edge-demo-");
        try
        {
            await using var broker = await EmbeddedBroker.StartAsync(new());
            var mqtt = new MqttOptions { Broker = broker.Uri };
            await using var session = await Gateway.VisitAsync(mqtt, time, cancellationToken);
            var plant = new DemoPlant(parts, folder.FullName, mqtt, screen, time);
            var watcher = new DemoWatcher(session, screen, time);
            var scenario = new DemoScenario(plant.Machines, session, watcher, screen, time);
            await TaskGroup.RunAsync(
                cancellationToken,
                token => watcher.RunAsync(plant.Machines[1], token),
                plant.RunAsync,
                token => PlayAsync(scenario, mqtt, token)
            );
            cancellationToken.ThrowIfCancellationRequested();
        }
        catch (OperationCanceledException) when (_hasSucceeded)
        {
            // Ctrl+C is the normal end of a demo with --stay.
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task PlayAsync(DemoScenario scenario, MqttOptions mqtt, CancellationToken cancellationToken)
    {
        if (!await Deadline.TryAsync(Patience, time, scenario.PlayAsync, cancellationToken))
        {
            throw new JobFailedException(
                $"the demo timed out after {Patience.TotalSeconds:0} s while waiting for {scenario.Awaited}; is this computer very busy?"
            )
            {
                IsTimeout = true,
            };
        }

        _hasSucceeded = true;
        if (Page is null)
        {
            screen.Line("--stay keeps the demo running, with its dashboard. For your own sensors: flame-edge watch --broker mqtt://HOST");
            return;
        }

        screen.Line($"The plant goes on until Ctrl+C. Broker: {mqtt.Broker.OriginalString}");
        await WatchPage.RunAsync(Page, mqtt, screen, status: null, cancellationToken);
    }
}
