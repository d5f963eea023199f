using System.Text;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data;

/// <summary>The error for a table whose bytes do not fit its encoding.</summary>
internal static class EncodingFault
{
    /// <summary>The code page that the remedy shows.</summary>
    public const string Example = "windows-1252";

    private const string Cause = "the text is not UTF-8, nor as named";

    /// <summary>True for a message with such a refusal. Faults of datasets travel as texts.</summary>
    public static bool IsIn(string message) => message.Contains(Cause, StringComparison.Ordinal);

    /// <summary>The refusal of a reader, which knows no other table. Another folder may have a file of the same name.</summary>
    public static DatasetException OfOne(string path, DecoderFallbackException error)
    {
        var full = Path.GetFullPath(path);
        var relative = Path.GetRelativePath(Directory.GetCurrentDirectory(), full);
        var isInside = !relative.StartsWith("..", StringComparison.Ordinal);
        return Of(path, $"{PatternOf(isInside ? relative : full)}={Example}", error);
    }

    /// <summary>The refusal with this value of the option. Other machines get no list, because a report has 200 characters.</summary>
    public static DatasetException Of(string place, string value, Exception? inner)
    {
        var option = value.All(static letter => char.IsLetterOrDigit(letter) || "-_./:,=".Contains(letter, StringComparison.Ordinal))
            ? $"--encoding {value}"
            : $"--encoding=\"{value}\"";
        var remedy = DataText.Of(
            $"{option} (the same value works as csv.encoding in a dataset, and as encoding in C#)",
            $"csv: {{ encoding: FILE={Example} }} in its dataset"
        );
        return SourceFile.Fault(place, $"{Cause:shown}; save it as \"CSV UTF-8\", or name its code page: {remedy}", inner);
    }

    /// <summary>The path without characters that have a meaning in the value or in a shell, or that begin a quote.</summary>
    public static string PatternOf(string path) =>
        string.Concat(
            path.Select(static letter =>
                letter == '\\' ? '/'
                : ",*'\"$`!".Contains(letter, StringComparison.Ordinal) ? '?'
                : letter
            )
        );
}
