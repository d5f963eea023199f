using System.Text.RegularExpressions;

namespace FlameEdge.JobFile.Reading;

/// <summary>Tells a large job file from a table by its start. Reading a whole file takes several times its size in memory.</summary>
internal static partial class LargeJobFile
{
    /// <summary>What to do with a table, for messages.</summary>
    public const string Remedy =
        "if it is a table, give a job file that names it, or learn from it with: flame-edge run FILE --label COLUMN";

    // A smaller file is read as a whole, which gives errors with their lines.
    private const int StartChars = 1 << 20;

    /// <summary>Why a file cannot be a job; null if it may be one, or if it cannot be read.</summary>
    public static string? FaultOf(string path)
    {
        try
        {
            var length = new FileInfo(path).Length;
            if (length <= StartChars)
            {
                return null;
            }

            using var text = new StreamReader(path);
            var start = new char[StartChars];
            return Key().IsMatch(start.AsSpan(0, text.ReadBlock(start)))
                ? null
                : $"this file of {length / 1_000_000} MB is no job: its start has none of the keys job, topology and datasets; {Remedy}";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            // The reader of the whole file reports this.
            return null;
        }
    }

    // The required keys, and those whose values can be long enough to hide them.
    [GeneratedRegex("""\b(job|topology|datasets|parameters)["']?\s*:""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Key();
}
