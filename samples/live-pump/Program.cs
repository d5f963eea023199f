using FlameEdge.Agent;
using FlameEdge.Cli;
using FlameEdge.Mqtt;

// Broker, agent and sensors are programs on machines of their own. Here one process stands in for them.
const string Folder = "samples/live-pump";
const string Out = "out/live-pump";
if (Directory.Exists(Out))
{
    Directory.Delete(Out, recursive: true);
}

if (await FlameEdgeHost.RunAsync(["run", Folder, "--out", Out]) is not ExitCode.Ok and var fault)
{
    return fault;
}

// An agent learns for a day what is usual before it reports what is not. A recording of last week gives it a start.
// The recording has only one window of each hour, and that is no silence.
string[] keep =
[
    "watch",
    "--file",
    $"{Folder}/week.csv",
    "--device",
    "pump",
    "--telemetry",
    $"{Folder}/agent.json",
    "--set",
    "silentAfter=never",
    "--keep",
    "pump-1",
    "pump-2",
    "pump-3",
    "pump-4",
    "--state",
    $"{Out}/agent",
    "--out",
    Out,
];
using var notes = new StringWriter();
if (await FlameEdgeHost.RunAsync(keep, null, null, TextWriter.Null, notes, CancellationToken.None) is not ExitCode.Ok and var failure)
{
    await Console.Error.WriteAsync(notes.ToString());
    return failure;
}

await using var broker = await EmbeddedBroker.StartAsync(new());
var url = broker.Uri.ToString();

// They end with the process, as in a power cut.
_ = AgentHost.RunAsync(["serve", "--config", $"{Folder}/agent.json", "--data", Out, "--state", $"{Out}/agent", "--broker", url]);
_ = PlayAsync("pump-1", ("healthy", Machine: 1, Seconds: 20), ("healthy", Machine: 5, Seconds: 86_400));
_ = PlayAsync("pump-2", ("healthy", Machine: 2, Seconds: 15), ("bearing", Machine: 2, Seconds: 86_400));
_ = PlayAsync("pump-3", ("healthy", Machine: 3, Seconds: 25));
_ = PlayAsync("pump-4", ("imbalance", Machine: 7, Seconds: 86_400));
return await FlameEdgeHost.RunAsync(["live", "--broker", url, .. args]);

async Task PlayAsync(string pump, params (string State, int Machine, int Seconds)[] scenes)
{
    foreach (var (state, machine, seconds) in scenes)
    {
        await FlameEdgeHost.RunAsync(
            [
                "sensor",
                "simulate",
                "firmware-profiles/esp32",
                "--device",
                pump,
                "--seed",
                $"{machine}",
                "--state",
                state,
                "--dwell",
                "86400",
                "--for",
                $"{seconds}",
                "--broker",
                url,
            ],
            null,
            null,
            TextWriter.Null,
            Console.Error,
            CancellationToken.None
        );
    }
}
