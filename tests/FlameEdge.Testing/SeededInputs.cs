using CsCheck;

namespace FlameEdge.Testing;

/// <summary>Gives a property the same inputs in every run. The seed of CsCheck fixes only the first input.</summary>
public static class SeededInputs
{
    private static readonly uint s_seed = uint.TryParse(Environment.GetEnvironmentVariable("FLAMEEDGE_SEED"), out var seed) ? seed : 1;

    /// <summary>The inputs of a generator in a fixed sequence. <c>FLAMEEDGE_SEED</c> chooses another one.</summary>
    public static Gen<T> Seeded<T>(this Gen<T> inputs) => new Sequence<T>(inputs);

    private sealed class Sequence<T>(Gen<T> inputs) : Gen<T>
    {
        // 2^64 divided by the golden ratio spreads neighbouring numbers over all bits.
        private const ulong Spread = 0x9E3779B97F4A7C15;

        private ulong _count = (ulong)s_seed << 32;

        public override T Generate(PCG pcg, Size? min, out Size size) =>
            inputs.Generate(new PCG(s_seed, unchecked(Interlocked.Increment(ref _count) * Spread)), min, out size);
    }
}
