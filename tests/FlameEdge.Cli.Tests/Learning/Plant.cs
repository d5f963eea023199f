using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Cli.Tests.Fleet;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Learning;

/// <summary>Gateways in this process, configured as by <c>watch</c>. Each has the machines <c>a</c> and <c>b</c>.</summary>
internal sealed class Plant : IAsyncDisposable
{
    private static readonly string[] s_machines = ["a", "b"];
    private readonly LiveFleet _fleet = new();
    private readonly Dictionary<string, JoinedAgent> _agents = [];
    private readonly ConcurrentDictionary<string, JsonNode?> _last = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly PortableRandom _random = new(35);
    private MqttSession _person = null!; // Set by the start.
    private Task _listening = Task.CompletedTask;

    /// <summary>The fault of each machine that has one, by a name such as <c>gw-1/a</c>.</summary>
    public Dictionary<string, string> Faults { get; } = [];

    /// <summary>The keys of the dataset that make its rows.</summary>
    public string Rows { get; init; } = """ "window": { "samples": 1 }, "features": ["mean"] """;

    public LiveFleet Fleet => _fleet;

    public string JobFile => Path.Combine(_fleet.PathOf("jobs"), "cnc.yaml");

    public async Task StartAsync(params string[] gateways)
    {
        await _fleet.InitializeAsync();
        _person = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(_fleet.Url), Prefix = "outside" },
            new("person"),
            cancellationToken: _stopping.Token
        );
        _listening = ListenAsync();
        foreach (var gateway in gateways)
        {
            await JoinAsync(gateway);
        }
    }

    /// <summary>Starts a gateway, and waits until it has announced its dataset.</summary>
    public async Task JoinAsync(string gateway)
    {
        // A test sends faster than a machine, so an alarm waits for one second in place of 30.
        var file = _fleet.PathOf($"{gateway}.json");
        await File.WriteAllTextAsync(
            file,
            $$"""
            {
              "telemetry": [{
                "name": "cnc", "filter": "plant/{{gateway}}/+", "deviceLevel": 2, "fields": ["load", "vibration", "coolant"],
                {{Rows}}, "classes": ["ok"]
              }],
              "monitors": [{ "dataset": "cnc", "model": "cnc", "alarm": { "raiseAfter": "1s" } }]
            }
            """,
            _stopping.Token
        );
        _agents[gateway] = new(gateway, _fleet.Url, _fleet.PathOf(gateway), _fleet.PathOf("data"), Log, "--config", file);
        await UntilAsync($"fleet/{gateway}/birth", static birth => birth["telemetry"]?["cnc"] is not null && birth["uses"] is not null);
    }

    public async Task StopAsync(string gateway)
    {
        _agents.Remove(gateway, out var agent);
        await agent!.DisposeAsync();
        await UntilAsync($"fleet/{gateway}/alive", static alive => $"{alive["state"]}" != "online");
        _last.TryRemove($"flameedge/fleet/{gateway}/birth", out _);
    }

    /// <remarks>While the sensors are silent, <c>learn</c> waits its whole timeout for the first reports of the sites.</remarks>
    public Task<Outcome> LearnAsync(params string[] arguments) =>
        _fleet.AskAsync(["learn", .. arguments, "--timeout", "30", "--folder", _fleet.PathOf("jobs")]);

    /// <summary>Lets the machines send until the last message on a topic fits.</summary>
    public Task UntilAsync(string topic, Func<JsonNode, bool> fits, Func<Task>? meanwhile = null) =>
        Eventually.HoldsAsync(
            async () =>
            {
                await SendAsync();
                await (meanwhile?.Invoke() ?? Task.CompletedTask);
                return Last(topic) is { } message && fits(message);
            },
            () =>
                $"{string.Join('\n', _last.Select(static one => $"{one.Key} {one.Value?.ToJsonString()}").Order())}\n{_fleet.Output}{Log}",
            topic
        );

    /// <summary>Waits until a gateway's site reports something about a class.</summary>
    public Task UntilKnownAsync(string gateway, string name, Func<JsonNode, bool> fits) =>
        UntilAsync($"fleet/{gateway}/state", state =>
            state["work"]?.AsArray().FirstOrDefault()?["known"]?.AsArray().Any(one => $"{one!["name"]}" == name && fits(one)) == true
        );

    /// <summary>Labels a machine from this moment on, until the label has 30 rows.</summary>
    public async Task LabelAsync(string machine, string name)
    {
        var topic = $"live/{machine.Replace("/", "/cnc/", StringComparison.Ordinal)}";
        await UntilAsync($"{topic}/state", static _ => true);
        var from = TimeProvider.System.GetUtcNow();
        var answer = Encoding.UTF8.GetBytes($$"""{"from":"{{from:O}}","class":"{{name}}","add":true}""");
        var answers = $"flameedge/{topic}/answer";
        var sent = 0;
        await UntilAsync(
            $"{topic}/state",
            state => $"{state["answer"]?["class"]}" == name && (int)state["answer"]!["rows"]! >= 30,
            () => ++sent % 40 == 0 ? _person.PublishAsync(answers, answer, false, _stopping.Token) : Task.CompletedTask
        );
    }

    /// <summary>Gives a gateway's machine <c>a</c> a fault for 30 windows, and labels them with one answer.</summary>
    public async Task MarkAsync(string gateway, string fault, string name)
    {
        var topic = $"live/{gateway}/cnc/a";
        var from = TimeProvider.System.GetUtcNow();
        var sent = 0;
        Faults[$"{gateway}/a"] = fault;
        await UntilAsync($"{topic}/state", _ => ++sent >= 30);
        var answer = $$"""{"from":"{{from:O}}","class":"{{name}}","add":true}""";
        await PostAsync($"{topic}/answer", answer);
        await UntilKnownAsync(gateway, name, static known => known["canHelp"] is not null);
        Faults.Clear();
    }

    public Task PostAsync(string topic, string text) =>
        _person.PublishAsync($"flameedge/{topic}", Encoding.UTF8.GetBytes(text), false, _stopping.Token);

    /// <summary>The last message on a topic; null for none, or an empty one.</summary>
    public JsonNode? Last(string topic) => _last.GetValueOrDefault($"flameedge/{topic}");

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll([_listening, .. _agents.Values.Select(static agent => agent.DisposeAsync().AsTask())]);
        await _person.DisposeAsync();
        await _fleet.DisposeAsync();
        _stopping.Dispose();
        Log.Dispose();
    }

    private TestOutput Log { get; } = new();

    private async Task SendAsync()
    {
        foreach (var machine in _agents.Keys.SelectMany(static gateway => s_machines.Select(one => $"{gateway}/{one}")))
        {
            var fault = Faults.GetValueOrDefault(machine);
            var reading = new JsonObject
            {
                ["load"] = 40 + (2 * _random.Normal()),
                ["vibration"] = (fault == "bearing" ? 4 : 1.8) + (0.2 * _random.Normal()),
                ["coolant"] = (fault == "leak" ? 2.5 : 4) + (0.1 * _random.Normal()),
            };
            await _person.PublishAsync($"plant/{machine}", Encoding.UTF8.GetBytes(reading.ToJsonString()), false, _stopping.Token);
        }
    }

    private async Task ListenAsync()
    {
        try
        {
            string[] filters = ["flameedge/fleet/+/+", "flameedge/live/#", "flameedge/job/cnc/controller/state"];
            await foreach (var message in _person.Own.WatchAsync(filters, _stopping.Token))
            {
                _last[message.Topic] = message.Payload.Span is [(byte)'{', ..] ? JsonNode.Parse(message.Payload.Span) : null;
            }
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The test is over.
        }
    }
}
