using System.Text;
using FlameEdge.Agent.Serving;
using FlameEdge.Agent.Systemd;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching.Demo;

/// <summary>Three machines, their gateways and a controller. They communicate only through the broker, as on separate computers.</summary>
/// <param name="parts">The program's engines and roles.</param>
/// <param name="root">A folder for their state.</param>
/// <param name="screen">Shows the warnings of the agents and the controller.</param>
internal sealed class DemoPlant(HostParts parts, string root, MqttOptions mqtt, WatchScreen screen, TimeProvider time)
{
    public IReadOnlyList<DemoMachine> Machines { get; } = [new(1, size: 1), new(2, size: 0.5), new(3, size: 2.5)];

    /// <summary>Runs until cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var quiet = new WatchScreen(new() { Output = TextWriter.Null, Error = screen.Error }, time);
        return TaskGroup.RunAsync(
            cancellationToken,
            [SendAsync, new ControllerKeeper(new(root), mqtt, quiet, time).ControlAsync, .. Machines.Select(AgentOf)]
        );
    }

    private Func<CancellationToken, Task> AgentOf(DemoMachine machine) =>
        async cancellationToken =>
        {
            var file = new GatewayFile(new(Path.Combine(root, machine.Gateway)), mqtt, parts.Roles.Kinds);
            file.Create(machine.Gateway);
            file.Add(machine.Settings);
            var systemd = SystemdReporter.OfEnvironment();
            var configuration = file.Read();
            using var held = AgentFolder.Lock(configuration.Settings.State);
            using var agent = new GatewayAgent(parts, configuration, held, screen.Error, time, systemd);
            await agent.RunAsync(cancellationToken);
        };

    private async Task SendAsync(CancellationToken cancellationToken)
    {
        await using var sensors = await Gateway.VisitAsync(mqtt, time, cancellationToken);
        using var timer = new PeriodicTimer(DemoMachine.Period, time);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            foreach (var machine in Machines)
            {
                await sensors.Session.PublishAsync(machine.Topic, Encoding.UTF8.GetBytes(machine.Read()), retain: false, cancellationToken);
            }
        }
    }
}
