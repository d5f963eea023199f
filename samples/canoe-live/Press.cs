using System.Text.Json.Nodes;

namespace CanoeLive;

/// <summary>A simulated press. A healthy large one shakes more than a small one with a worn bearing.</summary>
/// <param name="number">Its number, from 1.</param>
/// <param name="size">Multiplies all its values.</param>
internal sealed class Press(int number, double size)
{
    private readonly Random _random = new(number);

    public string Name => $"press-{number}";

    /// <summary>The agent that watches it.</summary>
    public string Agent => $"line-{number}";

    /// <summary>Where its agent reports it, and takes answers.</summary>
    public string Topic => $"flameedge/live/{Agent}/{Name}/all";

    public bool IsWorn { get; set; }

    /// <summary>The next message of its sensors.</summary>
    public string Read() =>
        new JsonObject
        {
            ["vibration"] = Value(IsWorn ? 3.4 : 1.8, 0.3),
            ["amps"] = Value(IsWorn ? 33 : 30, 1),
            ["oil_bar"] = Value(150, 3),
        }.ToJsonString();

    private double Value(double mean, double noise) => Math.Round(size * (mean + (noise * ((2 * _random.NextDouble()) - 1))), 3);
}
