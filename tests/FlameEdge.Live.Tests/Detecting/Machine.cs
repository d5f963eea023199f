using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Detecting;

/// <summary>Windows of an imagined machine: each value is normal around a mean that depends on the mode.</summary>
internal static class Machine
{
    public static float[] Window(PortableRandom random, params double[] means) =>
        [.. means.Select(mean => (float)(mean + random.Normal()))];

    public static float[][] Windows(int count, ulong seed, params double[] means)
    {
        var random = new PortableRandom(seed);
        return [.. Enumerable.Range(0, count).Select(_ => Window(random, means))];
    }
}
