namespace FlameEdge.Cli.TableFiles;

/// <summary>Decodes Parquet's hybrid of run-length encoding and bit packing, for numbers of 1 to 8 bits.</summary>
internal static class BitRuns
{
    /// <summary>Fills <paramref name="numbers"/>. What the runs hold beyond that is padding.</summary>
    /// <exception cref="InvalidDataException">The runs end too early, or hold a number that is too large.</exception>
    public static void Decode(ReadOnlySpan<byte> runs, int bits, Span<int> numbers)
    {
        while (!numbers.IsEmpty)
        {
            var head = ReadHead(ref runs);
            var isPacked = (head & 1) == 1;
            var count = (int)Math.Min(numbers.Length, (head >> 1) * (isPacked ? 8 : 1));
            var bytes = isPacked ? (((long)count * bits) + 7) / 8 : 1;
            if (bytes > runs.Length || (!isPacked && runs[0] >> bits != 0))
            {
                throw Broken();
            }

            if (isPacked)
            {
                Unpack(runs[..(int)bytes], bits, numbers[..count]);
            }
            else
            {
                numbers[..count].Fill(runs[0]);
            }

            runs = runs[(int)bytes..];
            numbers = numbers[count..];
        }
    }

    // The lowest bit comes first, and a number may span two bytes.
    private static void Unpack(ReadOnlySpan<byte> packed, int bits, Span<int> numbers)
    {
        for (var at = 0; at < numbers.Length; at++)
        {
            var bit = (long)at * bits;
            var first = (int)(bit / 8);
            var pair = packed[first] | (first + 1 < packed.Length ? packed[first + 1] << 8 : 0);
            numbers[at] = (pair >> (int)(bit % 8)) & ((1 << bits) - 1);
        }
    }

    // A number of up to five bytes, each with seven of its bits.
    private static long ReadHead(ref ReadOnlySpan<byte> runs)
    {
        var head = 0L;
        for (var at = 0; at < Math.Min(runs.Length, 5); at++)
        {
            head |= (runs[at] & 0x7FL) << (7 * at);
            if (runs[at] < 0x80)
            {
                runs = runs[(at + 1)..];
                return head;
            }
        }

        throw Broken();
    }

    private static InvalidDataException Broken() => new("a page of truth values is incomplete or damaged");
}
