namespace FlameEdge.Fuzzing.Inputs;

/// <summary>One change of a seed. An editor takes each number modulo the choices that it has.</summary>
internal readonly record struct Edit(int Place, int Kind, int Value, int Word)
{
    public const int Bytes = 6;

    // More changes at once leave nothing valid.
    private const int Most = 8;

    public static IEnumerable<Edit> AllIn(byte[] input) =>
        input
            .Chunk(Bytes)
            .Where(static bytes => bytes.Length == Bytes)
            .Take(Most)
            .Select(static bytes => new Edit(BitConverter.ToUInt16(bytes), bytes[2], bytes[3], BitConverter.ToUInt16(bytes, 4)));
}
