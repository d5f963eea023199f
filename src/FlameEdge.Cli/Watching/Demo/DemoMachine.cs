using System.Text.Json.Nodes;

namespace FlameEdge.Cli.Watching.Demo;

/// <summary>A simulated milling machine with the gateway that watches it.</summary>
/// <param name="number">The machine's number, from 1.</param>
/// <param name="size">The factor for all measured values. The machines differ more by this factor than by a fault.</param>
internal sealed class DemoMachine(int number, double size)
{
    public const string Dataset = "cnc";

    private const int WindowSamples = 4;
    private const int WindowsPerSecond = 4;
    private readonly Random _random = new(number);
    private volatile bool _isWorn;

    /// <summary>The time between two messages.</summary>
    public static TimeSpan Period { get; } = TimeSpan.FromSeconds(1) / (WindowSamples * WindowsPerSecond);

    public string Name => $"{Dataset}-{number}";

    public string Gateway => $"gw-{number}";

    public string Topic => $"factory/{Name}/data";

    /// <summary>True while its bearing is worn.</summary>
    public bool IsWorn
    {
        get => _isWorn;
        set => _isWorn = value;
    }

    /// <summary>The gateway's settings: those that <c>watch</c> writes, with shorter windows.</summary>
    public IEnumerable<(string List, JsonObject Item)> Settings =>
        [
            (
                "telemetry",
                new()
                {
                    ["name"] = Dataset,
                    ["filter"] = Topic,
                    ["deviceLevel"] = 1,
                    ["fields"] = new JsonArray("vibration", "amps", "coolant_bar"),
                    ["window"] = new JsonObject { ["samples"] = WindowSamples },
                    ["features"] = new JsonArray("mean", "std"),
                    ["classes"] = new JsonArray("ok"),
                }
            ),
            ("monitors", new() { ["dataset"] = Dataset, ["model"] = Dataset }),
        ];

    /// <summary>The next message of its sensors.</summary>
    public string Read() =>
        new JsonObject
        {
            ["vibration"] = Value(IsWorn ? 4.0 : 1.8, noise: 0.3),
            ["amps"] = Value(IsWorn ? 33 : 30, noise: 1),
            ["coolant_bar"] = Value(4, noise: 0.2),
        }.ToJsonString();

    private double Value(double mean, double noise) => Math.Round(size * (mean + (noise * ((2 * _random.NextDouble()) - 1))), 3);
}
