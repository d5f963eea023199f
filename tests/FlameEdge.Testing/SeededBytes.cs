using System.Runtime.InteropServices;

namespace FlameEdge.Testing;

/// <summary>Random bytes for large bodies. A seeded <see cref="Random"/> draws each byte by itself, which takes ten times as long.</summary>
public static class SeededBytes
{
    /// <summary>The same seed gives the same bytes.</summary>
    public static byte[] Of(int length, int seed)
    {
        var random = new Random(seed);
        var words = new ulong[(length / sizeof(ulong)) + 1];
        for (var at = 0; at < words.Length; at++)
        {
            // The odd factor spreads 31 random bits over the whole word.
            words[at] = (ulong)random.Next() * 0x9E3779B97F4A7C15;
        }

        return MemoryMarshal.AsBytes(words.AsSpan())[..length].ToArray();
    }
}
