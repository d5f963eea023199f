using CanoeLive;
using FlameEdge.Agent;
using FlameEdge.Cli;
using FlameEdge.Mqtt;
using MQTTnet;

// Broker, controller, agents and sensors are programs on machines of their own. Here one process stands in for them.
const string Folder = "samples/canoe-live";
const string Out = "out/canoe-live";
Press[] presses = [new(1, size: 1), new(2, size: 0.5), new(3, size: 2.5)];
if (Directory.Exists(Out))
{
    Directory.Delete(Out, recursive: true);
}

Directory.CreateDirectory(Out);
await using var broker = await EmbeddedBroker.StartAsync(new());
var url = broker.Uri.ToString();
var story = new Story();
using var client = new MqttClientFactory().CreateMqttClient();
client.ApplicationMessageReceivedAsync += arrived =>
{
    story.Take(arrived.ApplicationMessage.Topic, arrived.ApplicationMessage.ConvertPayloadToString());
    return Task.CompletedTask;
};
await client.ConnectAsync(new MqttClientOptionsBuilder().WithConnectionUri(broker.Uri).Build());
foreach (var filter in Story.Filters)
{
    await client.SubscribeAsync(filter);
}

// They end with the process, as in a power cut.
_ = ToolAsync("controller", "--state", $"{Out}/controller");
foreach (var press in presses)
{
    var config = $"{Out}/{press.Agent}.json";
    File.WriteAllText(config, File.ReadAllText($"{Folder}/agent.json").Replace("press-1", press.Name).Replace("line-1", press.Agent));
    _ = AgentHost.RunAsync(["serve", "--config", config, "--state", $"{Out}/{press.Agent}", "--broker", url]);
}

_ = SendAsync();
story.Say("Three presses of different sizes run. None has a label.");
if (await ToolAsync("job", "submit", $"{Folder}/job.yaml", "--timeout", "120") is not ExitCode.Ok and var fault)
{
    return fault;
}

return await PlayAsync(presses[0], presses[1]) ? ExitCode.Ok : ExitCode.TimedOut;

async Task<bool> PlayAsync(Press first, Press second)
{
    // A site starts after 30 windows. By then it knows what is usual for its press.
    if (!await story.UntilAsync($"{first.Agent}: asks") || !await story.UntilAsync($"{second.Agent}: asks"))
    {
        return false;
    }

    story.Say($"The bearing of {first.Name} wears.");
    first.IsWorn = true;
    var from = TimeProvider.System.GetUtcNow().AddSeconds(1);
    await Task.Delay(TimeSpan.FromSeconds(10), TimeProvider.System);
    story.Say("A person marks these ten seconds as bearing.");
    await client.PublishStringAsync($"{first.Topic}/answer", $$"""{"from":"{{from:O}}","class":"bearing"}""");
    if (!await story.UntilAsync($"{second.Agent}: uses"))
    {
        return false;
    }

    first.IsWorn = false;
    story.Say($"The bearing of {second.Name} wears. It has never met that.");
    second.IsWorn = true;
    if (!await story.UntilAsync($"ALARM (warning) {second.Name}"))
    {
        return false;
    }

    story.Say($"A person looks at {second.Name}, and answers: bearing.");
    await client.PublishStringAsync($"{second.Topic}/answer", "bearing");
    return await story.UntilAsync($"ALARM (major) {second.Name}");
}

async Task SendAsync()
{
    using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100), TimeProvider.System);
    while (await timer.WaitForNextTickAsync())
    {
        foreach (var press in presses)
        {
            await client.PublishStringAsync($"plant/{press.Name}/data", press.Read());
        }
    }
}

Task<int> ToolAsync(params string[] arguments) =>
    FlameEdgeHost.RunAsync([.. arguments, "--broker", url], null, null, TextWriter.Null, Console.Error, CancellationToken.None);
