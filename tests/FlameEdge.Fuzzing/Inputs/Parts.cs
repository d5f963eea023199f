using System.Text;

namespace FlameEdge.Fuzzing.Inputs;

/// <summary>Several messages or files in one input. White space separates them, so that a row of JSON texts can be edited.</summary>
internal static class Parts
{
    public const string Separator = "\r\t\r\n";

    private static readonly byte[] s_separator = Bytes(Separator);

    public static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    /// <summary>Joins texts in which ' is written for ".</summary>
    public static byte[] Of(params IEnumerable<string> texts) => Join(texts.Select(static text => Bytes(text.Replace('\'', '"'))));

    public static byte[] Join(params IEnumerable<byte[]> parts) =>
        parts.Aggregate(static (before, part) => [.. before, .. s_separator, .. part]);

    public static List<byte[]> Split(byte[] input)
    {
        List<byte[]> parts = [];
        foreach (var range in MemoryExtensions.Split<byte>(input, s_separator.AsSpan()))
        {
            parts.Add(input[range]);
        }

        return parts;
    }
}
