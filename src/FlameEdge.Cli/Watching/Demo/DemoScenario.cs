using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.Running;

namespace FlameEdge.Cli.Watching.Demo;

/// <summary>The demo's scenario: a fault, its label, the packet, and the alarm at another gateway.</summary>
/// <param name="machines">The first has the fault, the second borrows it, and the third stays healthy.</param>
/// <param name="session">The connection of the simulated person.</param>
internal sealed class DemoScenario(
    IReadOnlyList<DemoMachine> machines,
    OperatorSession session,
    DemoWatcher watcher,
    WatchScreen screen,
    TimeProvider time
)
{
    private const string Fault = "bearing";

    // A site needs 30 windows before it starts.
    private static readonly TimeSpan s_healthy = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_worn = TimeSpan.FromSeconds(5);

    // The window in which the fault begins is half healthy.
    private static readonly TimeSpan s_margin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The event that the scenario is waiting for.</summary>
    public string Awaited { get; private set; } = "the gateways";

    /// <summary>Plays the scenario to its end.</summary>
    /// <exception cref="JobFailedException">A healthy machine had an alarm.</exception>
    public async Task PlayAsync(CancellationToken cancellationToken)
    {
        var first = machines[0];
        var second = machines[1];
        var third = machines[2];
        await StartAsync(cancellationToken);
        await LabelFaultAsync(first, cancellationToken);
        await UntilAsync($"a packet for {second.Gateway}", () => watcher.UsesPacket(second), cancellationToken);

        screen.News($"The bearing of {second.Name} wears. {second.Gateway} has no label of this fault. An alarm takes 30 s.");
        second.IsWorn = true;
        await UntilAsync($"the alarm of {second.Name}", () => watcher.AlarmOf(second) is { Kind: "class" }, cancellationToken);
        if (watcher.AlarmOf(third) is { } wrong)
        {
            throw new JobFailedException($"the demo has failed, because a healthy machine had an alarm: {wrong.Text}");
        }

        screen.Line();
        screen.Line(
            $"{second.Gateway} has named a fault that only {first.Gateway} had met. "
                + $"It borrowed {watcher.PacketOf(second)?.Bytes} bytes, and no rows."
        );
        screen.Line($"{third.Name} had no alarm, although it is larger and shakes more than {first.Name} with its worn bearing.");
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var job = SensorJob.Yaml(DemoMachine.Dataset, isShared: false);
        WriteGraph(job);
        await UntilAsync("the gateways", () => machines.All(machine => watcher.DeviceOf(machine) is not null), cancellationToken);
        screen.News($"{string.Join(", ", machines.Select(static machine => machine.Gateway))} learn what is usual for their machines.");
        Awaited = "the controller";
        var healthy = Task.Delay(s_healthy, time, cancellationToken);
        await JobSubmission.SendAsync(session, JobParcel.OfText(job, DemoMachine.Dataset), cancellationToken);
        await healthy;
    }

    private void WriteGraph(string text)
    {
        // The job is built in and valid, so it has a plan.
        var job = new JobSource(YamlSpecReader.Read).ReadText(text, DemoMachine.Dataset).Plan!.Job;
        screen.Line("Three gateways watch one machine each. The channels of their job's graph are MQTT topics:");
        foreach (var channel in job.Graph.Channels)
        {
            var topic = $"{session.Session.Options.Prefix}/data/{job.Name}/{channel.Name}/#";
            screen.Line($"  {channel.Name.Value, -10} {channel.Pair.First} to {channel.Pair.Second}   {topic}");
        }

        screen.Line();
    }

    private async Task LabelFaultAsync(DemoMachine machine, CancellationToken cancellationToken)
    {
        screen.News($"The bearing of {machine.Name} wears. A person marks this time as '{Fault}'.");
        machine.IsWorn = true;
        var from = time.GetUtcNow() + s_margin;
        await Task.Delay(s_worn, time, cancellationToken);
        var answer = new JsonObject
        {
            ["from"] = from,
            ["class"] = Fault,
            ["add"] = true,
        };
        var topic = watcher.DeviceOf(machine)!.Id.Topic(LiveKind.Answer); // StartAsync has waited for the device, so it is not null.
        await session.Session.Live.PostAsync(topic, Encoding.UTF8.GetBytes(answer.ToJsonString()), cancellationToken);
        await UntilAsync("the labelled rows", () => watcher.DeviceOf(machine)?.State?.Value.Answer is not null, cancellationToken);
        machine.IsWorn = false;
    }

    private async Task UntilAsync(string what, Func<bool> condition, CancellationToken cancellationToken)
    {
        Awaited = what;
        cancellationToken.ThrowIfCancellationRequested();
        while (!condition())
        {
            await Task.Delay(s_pollInterval, time, cancellationToken);
        }
    }
}
