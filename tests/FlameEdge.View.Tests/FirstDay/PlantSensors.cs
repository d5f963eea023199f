using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Mqtt;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>Three machines, three plugs, a climate sensor, a lamp and a meter, each in its own form and at its own pace.</summary>
internal sealed class PlantSensors
{
    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(500);
    private static readonly string[] s_plugs = ["Fridge plug", "Washer plug", "Desk plug"];
    private readonly Random _random = new(7);
    private readonly ConcurrentDictionary<int, bool> _worn = [];
    private int _ticks;

    /// <summary>The messages that each machine has sent.</summary>
    public int Messages => Volatile.Read(ref _ticks);

    public void SetWorn(int machine, bool isWorn) => _worn[machine] = isWorn;

    /// <summary>Publishes until cancelled.</summary>
    public async Task RunAsync(Uri broker, CancellationToken cancellationToken)
    {
        var options = new MqttOptions { Broker = broker, Prefix = "sensors-own" };
        await using var session = await MqttSession.ConnectAsync(options, new("sensors"), cancellationToken: cancellationToken);

        // The tool measures the sensors' rates on the real clock.
        using var timer = new PeriodicTimer(s_tick, TimeProvider.System);
        while (await timer.WaitForNextTickAsync(cancellationToken))
        {
            foreach (var (topic, message) in MessagesOf(Interlocked.Increment(ref _ticks)))
            {
                await session.PublishAsync(topic, Encoding.UTF8.GetBytes(message.ToJsonString()), retain: false, cancellationToken);
            }
        }
    }

    private IEnumerable<(string Topic, JsonObject Message)> MessagesOf(int tick)
    {
        foreach (var machine in Enumerable.Range(1, 3))
        {
            yield return ($"factory/hall-a/cnc-{machine}/telemetry", Machine(machine, tick));
        }

        foreach (var plug in s_plugs.Where(_ => tick % 10 == 0))
        {
            var message = new JsonObject
            {
                ["power"] = Around(80, 4),
                ["energy"] = tick / 100.0,
                ["state"] = "ON",
                ["linkquality"] = 120,
            };
            yield return ($"zigbee2mqtt/{plug}", message);
        }

        if (tick % 20 == 0)
        {
            var energy = new JsonObject { ["Total"] = 512 + (tick / 1000.0), ["Power"] = Around(900, 50) };
            yield return ("tele/main-meter/SENSOR", new() { ["Time"] = $"{TimeProvider.System.GetUtcNow():s}", ["ENERGY"] = energy });
        }

        if (tick % 60 == 0)
        {
            var climate = new JsonObject
            {
                ["temperature"] = Around(12, 0.2),
                ["humidity"] = Around(70, 1),
                ["battery"] = 97,
            };
            yield return ("zigbee2mqtt/Cellar", climate);
            yield return ("zigbee2mqtt/Hall light", new() { ["state"] = "OFF", ["linkquality"] = 80 });
        }
    }

    private JsonObject Machine(int number, int tick) =>
        new()
        {
            ["ts"] = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(),
            ["spindle"] = new JsonObject
            {
                ["load"] = Around(55, 6),
                ["rpm"] = Around(8000, 40),
                ["temp"] = Around(40 + number, 0.5),
            },
            ["vib_rms"] = Around(_worn.GetValueOrDefault(number) ? 4.0 : 1.8, 0.35),
            ["coolant_bar"] = Around(4, 0.2),
            ["parts"] = 100 + (tick / 8),
        };

    private double Around(double mean, double most) => Math.Round(mean + (most * ((2 * _random.NextDouble()) - 1)), 2);
}
