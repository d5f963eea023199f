using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Tests.Federated;
using FlameEdge.Tests.Live;

namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>The work of an agent, a controller and a job.</summary>
internal static class RecordedWork
{
    /// <summary>Runs the work on a real store, and returns the power cuts.</summary>
    /// <param name="isIgnored">True for a path whose flushes do nothing; null for none.</param>
    public static async Task<IReadOnlyList<PowerCut>> CutsOfAsync(string program, Func<string, bool>? isIgnored = null)
    {
        await using var state = new RecordedState(isIgnored);
        await (
            program switch
            {
                "agent" => WatchAsync(state),
                "controller" => ControlAsync(state),
                _ => LearnAsync(state),
            }
        );
        return await state.EndAsync();
    }

    // Devices come, raise alarms and get notes. One is forgotten, which deletes its manifest.
    private static async Task WatchAsync(IStateStore state)
    {
        var dataset = new TelemetrySettings
        {
            Name = "pumps",
            Filter = "pumps/+",
            DeviceLevel = 1,
            Fields = ["heat"],
            Window = new() { Samples = 1 },
        };
        var agent = new PlayedAgent(dataset, new MonitorSettings { Dataset = "pumps" }, state: state);
        string[] commands = ["limit heat above 50", "note it smells", "acknowledge", "pause 2m", "forget"];
        foreach (var (step, command) in commands.Index())
        {
            await agent.PlayAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(30), () =>
            {
                for (var pump = 0; pump < 6; pump++)
                {
                    agent.Send($"pumps/p{pump}", $$"""{"heat":{{40 + (10 * step)}}}""");
                }
            });
            Assert.Null(agent.Monitor.Requests.Command("p1", command));
            await agent.TurnAsync();
        }

        Assert.NotEmpty(agent.Raised);
        await agent.StopAsync();
    }

    private static async Task ControlAsync(IStateStore state)
    {
        await using var bench = new ControllerBench { OtherState = state };
        await bench.UpAsync("a", "d-0");
        await bench.UpAsync("b", "d-1");
        bench.Start();
        var model = new byte[20_000];
        await bench.UntilAsync(() => bench.TaskOf("a") is not null && bench.TaskOf("b") is not null, "the controller does not come up");
        await bench.MeetAsync("op", contents: model);
        var files = $$"""{"files/model.onnx":"{{ContentExchange.HashOf(model)}}"}""";
        await bench.WishAsync($$"""{"state":"running","request":"r1","files":{{files}},"text":{{ScriptedFleet.Job()}}}""");
        await bench.UntilAsync(() => bench.Status()?.State == JobPhase.Deploying, "the job is not deployed");
        await bench.ReportAsync("a", WorkPhase.Running);
        await bench.ReportAsync("b", WorkPhase.Running);
        await bench.UntilAsync(() => bench.Status()?.State == JobPhase.Running, "the job does not run");
        await bench.WishAsync("""{"state":"paused","request":"r2"}""");
        await bench.UntilAsync(() => bench.Status()?.Request == "r2", "the job is not paused");
    }

    // The updates are too large for a row, so they share a file.
    private static async Task LearnAsync(IStateStore state)
    {
        const int Features = 2500;
        float[] rows = [.. Enumerable.Range(0, 4 * Features).Select(static index => index % 7 / 7f)];
        var job = new InMemoryJob(TestJobs.Flat(2, new() { Count = 3 }, new()))
        {
            State = state,
            Load = spec => new Dataset(spec.Id.Value, [Features], 2, rows, (int[])[0, 1, 0, 1]),
        };
        await job.RunAsync(TestContext.Current.CancellationToken);
    }
}
