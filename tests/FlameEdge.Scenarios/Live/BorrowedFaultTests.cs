using System.Text.Json.Nodes;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Live;

/// <summary>The first minutes of a fleet with default settings.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class BorrowedFaultTests
{
    private const int MessagesASecond = 2;
    private static readonly string[] s_gateways = ["gw-1", "gw-2", "gw-3"];

    // The last one is a second machine at the third gateway, and stays healthy.
    private static readonly (string Gateway, string Name, double Level)[] s_machines =
    [
        ("gw-1", "cnc-1", 1),
        ("gw-2", "cnc-2", 1.7),
        ("gw-3", "cnc-3", 0.6),
        ("gw-3", "cnc-4", 2.5),
    ];

    private readonly VirtualClock _clock = new(TimeProvider.System.GetUtcNow());
    private readonly PortableRandom _random = new(30);
    private readonly HashSet<string> _worn = [];

    [Fact]
    public async Task A_fault_that_is_marked_on_one_machine_is_recognised_on_the_next_with_one_answer_and_with_none()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        await using var plant = await LivePlant.StartAsync(_clock);
        Array.ForEach(s_gateways, gateway => plant.Fleet.StartAgentWith(gateway, ConfigurationOf(gateway)));
        await _clock.RunSlowlyAsync(plant.Fleet.ReadyAsync(s_gateways));
        Task Second() => PlayAsync(plant, 1);

        // The job starts before any dataset has a label.
        await _clock.RunSlowlyAsync(plant.SubmitAsync());
        await MarkMinuteAsync(plant, "ok", s_machines[..3]);

        // The site has reported other needs before it got the labels.
        const string Need = "gw-2 needs labels of bearing and coolant";
        await plant.UntilAsync("presses/gw-2/event", static news => $"{news["reason"]}".Contains(Need, StringComparison.Ordinal), Second);
        await _clock.RunSlowlyAsync(
            Eventually.ValueAsync(
                async () => (await plant.Fleet.CallAsync("job", "show", "presses")).Output,
                static shown => shown.Contains(Need, StringComparison.Ordinal)
            )
        );

        _worn.Add("cnc-1");
        await MarkMinuteAsync(plant, "bearing", s_machines[..1]);
        var verdict = await plant.UntilUsedAsync("gw-2", "bearing", Second);
        await plant.UntilUsedAsync("gw-3", "bearing", Second);
        Assert.Equal("true gw-2 gw-1", $"{verdict["relative"]} {verdict["agent"]} {verdict["peerAgent"]}");
        Assert.All(s_machines[1..], machine => Assert.Null(plant.Find($"{machine.Name}/alarm")));

        _worn.UnionWith(["cnc-2", "cnc-3"]);
        await PlayAsync(plant, 10);
        await plant.Client.PublishAsync("flameedge/live/gw-2/press-gw-2/cnc-2/answer", "bearing");

        // The 80 seconds are counted in the sensors' messages, so a slow machine does not shorten them.
        for (var second = 10; second < 80 && (plant.Find("cnc-2/alarm") is null || plant.Find("cnc-3/alarm") is null); second++)
        {
            await Second();
        }

        Assert.Matches("^major cnc-2: bearing for ", Words(plant.Find("cnc-2/alarm")));
        Assert.Equal("warning cnc-3: looks like bearing, known from gw-1: vib_rms up", Words(plant.Find("cnc-3/alarm")));
        Assert.Null(plant.Find("cnc-4/alarm"));
    }

    private static string Words(JsonNode? alarm) => $"{alarm?["severity"]} {alarm?["text"]}";

    private static string ConfigurationOf(string gateway) =>
        $$"""
            {
              "telemetry": [{
                "name": "press-{{gateway}}", "filter": "plant/{{gateway}}/+", "deviceLevel": 2, "fields": ["load", "vib_rms", "coolant_bar"],
                "window": { "samples": 4 }, "classes": ["ok", "bearing", "coolant"]
              }],
              "monitors": [{ "dataset": "press-{{gateway}}", "model": "presses" }]
            }
            """;

    private async Task MarkMinuteAsync(LivePlant plant, string name, (string Gateway, string Name, double Level)[] machines)
    {
        var from = _clock.GetUtcNow();
        await PlayAsync(plant, 62);
        foreach (var machine in machines)
        {
            var topic = $"flameedge/live/{machine.Gateway}/press-{machine.Gateway}/{machine.Name}";
            await plant.Client.PublishAsync($"{topic}/answer", $$"""{"from":"{{from:O}}","class":"{{name}}"}""");
            var state = await plant.UntilAsync(
                $"{topic}/state",
                state => $"{state["answer"]?["class"]}" == name,
                () => PlayAsync(plant, 1)
            );
            Assert.InRange((int)state["answer"]!["rows"]!, 28, 200);
        }
    }

    private async Task PlayAsync(LivePlant plant, int seconds)
    {
        for (var message = 0; message < seconds * MessagesASecond; message++)
        {
            foreach (var (gateway, name, level) in s_machines)
            {
                double Value(double mean, double deviation) => level * (mean + (deviation * _random.Normal()));
                var reading = new JsonObject
                {
                    ["load"] = Value(40, 2),
                    ["vib_rms"] = Value(_worn.Contains(name) ? 4 : 1.8, 0.2),
                    ["coolant_bar"] = Value(4, 0.1),
                };
                await plant.Client.PublishAsync($"plant/{gateway}/{name}", reading.ToJsonString());
            }

            // Leave the client's thread, which must go on receiving.
            await Task.Yield();
            _clock.Pass(TimeSpan.FromSeconds(1.0 / MessagesASecond));
        }
    }
}
