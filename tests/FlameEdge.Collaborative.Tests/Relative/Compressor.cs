using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A generated machine. Its levels differ from those of the others by far more than a fault moves them.</summary>
/// <param name="number">Chooses its levels and its noise.</param>
internal sealed class Compressor(int number)
{
    public static readonly string[] Fields = ["amps", "bar", "heat", "noise", "rpm", "flow"];

    // In deviations of the noise.
    public static readonly float[] Healthy = [0, 0, 0, 0, 0, 0];
    public static readonly float[] Leak = [12, -9, 0, 0, 0, 0];
    public static readonly float[] Bearing = [0, 0, 8, 14, 0, 0];
    public static readonly float[] HighSpeed = [0, 0, 0, 0, 30, 25];
    public static readonly float[] Idle = [-60, -20, -30, -50, -70, -80];
    public static readonly float[] Standstill = [-100, -100, -40, -100, -100, -100];
    public static readonly float[] LowFlow = [0, 0, 0, -5, 0, -12];

    private readonly PortableRandom _random = new(17, (ulong)number);

    /// <summary>A window that shows these shifts together.</summary>
    public float[] Window(params float[][] shifts) =>
        [.. Fields.Select((_, value) => Level(value) * (1 + (0.01f * ((float)_random.Normal() + shifts.Sum(shift => shift[value])))))];

    /// <summary>Several such windows.</summary>
    public float[][] Windows(int count, params float[][] shifts) => [.. Enumerable.Range(0, count).Select(_ => Window(shifts))];

    private float Level(int value) => (value + 1) * 10 * (1 + (((number * 3) + value) % 4));
}
