using System.Globalization;
using FlameEdge.Benchmarks.Rounds;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Waiting;

namespace FlameEdge.Benchmarks.Recorded;

/// <summary>What a controller at a mosquitto takes for a fleet of recorded agents: processor time and memory.</summary>
internal static class ControllerFigures
{
    // Groups of 25 trainers have an aggregator each, and one more is above these.
    private const string Job = """
        { "job": "recorded",
          "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "middle" }, { "name": "top" } ],
            "channels": [ { "name": "leaves", "pair": [ "trainer", "middle" ], "groupBy": { "label": "group" } },
                          { "name": "trunk", "pair": [ "middle", "top" ] } ] },
          "datasets": [ { "name": "rows", "onBoard": "rows-*" } ], "model": { "kind": "softmax", "input": [ 8 ], "classes": 2 },
          "rounds": { "count": 100 }, "fleet": { "lease": "1m" } }
        """;

    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_watched = TimeSpan.FromSeconds(20);

    /// <summary>Writes a table with a row for each size. Seconds are those of the controller's processor time.</summary>
    /// <remarks>All tasks and <c>running</c> count from the submission. In a round each agent posts a state.</remarks>
    public static async Task RunAsync(TextWriter output, IReadOnlyList<int> sizes)
    {
        await output.WriteLineAsync("| agents | start | all tasks | `running` | heartbeats | a round | memory | restart |");
        await output.WriteLineAsync("|---:|---:|---:|---:|---:|---:|---:|---:|");
        foreach (var count in sizes)
        {
            using var folder = new TemporaryFolder();
            using var broker = await LoopbackBroker.StartAsync(folder.Path);
            using var agents = new RecordedAgents(count);
            await agents.JoinAsync(broker.Address, CancellationToken.None);
            await output.WriteAsync($"| {count} |");
            await TaskGroup.RunAsync(CancellationToken.None, agents.BeatAsync, token =>
                MeasureAsync(agents, () => new(broker.Address, folder["controller"]), output, token)
            );
            await output.WriteLineAsync();
        }
    }

    private static async Task MeasureAsync(
        RecordedAgents agents,
        Func<ControllerProcess> start,
        TextWriter output,
        CancellationToken cancellationToken
    )
    {
        using (var controller = start())
        {
            await Eventually.HoldsAsync(() => agents.AllHave(static task => task.Epoch == 1));
            await PassAsync(s_settling, cancellationToken);
            await WriteAsync(output, controller.CpuSeconds, "s");
            await MeasureJobAsync(agents, controller, output, cancellationToken);
            await WriteAsync(output, controller.PeakMegabytes, "MB");
        }

        using var next = start();
        await Eventually.HoldsAsync(() => agents.Status is { Epoch: 2, State: JobPhase.Running, MissingCount: null });
        await WriteAsync(output, next.CpuSeconds, "s");
    }

    private static async Task MeasureJobAsync(
        RecordedAgents agents,
        ControllerProcess controller,
        TextWriter output,
        CancellationToken cancellationToken
    )
    {
        var before = controller.CpuSeconds;
        await agents.SubmitAsync("recorded", Job, cancellationToken);
        await Eventually.HoldsAsync(() => agents.AllHave(static task => task.Jobs.Count == 1));
        await WriteAsync(output, controller.CpuSeconds - before, "s");
        await agents.ReportAsync(0, cancellationToken);
        await Eventually.HoldsAsync(() => agents.Status?.State == JobPhase.Running);
        await WriteAsync(output, controller.CpuSeconds - before, "s");

        await PassAsync(s_settling, cancellationToken);
        before = controller.CpuSeconds;
        await PassAsync(s_watched, cancellationToken);
        await WriteAsync(output, 100 * (controller.CpuSeconds - before) / s_watched.TotalSeconds, "%");

        before = controller.CpuSeconds;
        await agents.ReportAsync(1, cancellationToken);
        await PassAsync(s_settling, cancellationToken);
        await WriteAsync(output, controller.CpuSeconds - before, "s");
    }

    private static Task WriteAsync(TextWriter output, double figure, string unit) =>
        output.WriteAsync(string.Create(CultureInfo.InvariantCulture, $" {figure:0.0} {unit} |"));

    private static Task PassAsync(TimeSpan time, CancellationToken cancellationToken) =>
        Task.Delay(time, TimeProvider.System, cancellationToken);
}
