namespace FlameEdge.Fuzzing.Inputs;

/// <summary>Values at the limits of their types.</summary>
internal static class OddValues
{
    public static long[] Numbers { get; } =
    [
        0,
        1,
        -1,
        2,
        -2,
        3,
        4,
        5,
        7,
        9,
        11,
        13,
        18,
        64,
        255,
        1000,
        65_536,
        1 << 20,
        int.MaxValue,
        int.MinValue,
        1L << 32,
        (1L << 53) - 1,
        long.MaxValue,
        long.MinValue,
    ];

    public static string[] Json { get; } =
    [
        .. Numbers.Select(static number => FormattableString.Invariant($"{number}")),
        .. """
            null true false [] {} [null] {"a":null} [[]] [{}] [1,2] ["a","a"] 0.5 -0.5 1e-320 1e18 3e38 1e308 -1e308 1e999 "" "a" "\u0000"
            "\ud800" {"\ud800":1} "\u00e9\u0301" "../a" "a/+/#" "*" "${a}" "a0..a9" "a0..a999999999" "NaN" "Infinity" "1e308" "50%" "1e99%"
            "0s" "1ms" "1h" "10000000d" "99999999999d" "1e30GB" "0001-01-01T00:00:00Z" "9999-12-31T23:59:59Z" "9999-12-31T23:59:59-14:00"
            """.Split(' ', '\n'),
    ];

    /// <summary>What AFL++ inserts into inputs besides the words of the parsers.</summary>
    public static string[] Texts { get; } = [.. Json, Parts.Separator, "\\ud800", "\ufeff", "&a ", "*a", "<<: ", "!!", "? ", "---\n"];
}
