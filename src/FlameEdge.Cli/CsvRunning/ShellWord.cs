namespace FlameEdge.Cli.CsvRunning;

/// <summary>Quotes a name so that it can be copied into a command line.</summary>
internal static class ShellWord
{
    /// <summary>The text, in quotes if a shell needs them. Double quotes are preferred, because they also work on Windows.</summary>
    public static string Of(string text) =>
        text.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_' or '.' or '/') ? text
        : OperatingSystem.IsWindows() || !text.AsSpan().ContainsAny("\"$`\\!") ? $"\"{text}\""
        : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
