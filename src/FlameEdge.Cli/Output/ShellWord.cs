namespace FlameEdge.Cli.Output;

/// <summary>Quotes a name, a path or an address so that it can be copied into a command line.</summary>
internal static class ShellWord
{
    /// <summary>The text, in quotes if a shell needs them. Double quotes are preferred, because they also work on Windows.</summary>
    public static string Of(string text)
    {
        if (
            text.Length > 0
            && text.All(static letter => char.IsLetterOrDigit(letter) || "-_./:,@+".Contains(letter, StringComparison.Ordinal))
        )
        {
            return text;
        }

        return OperatingSystem.IsWindows() || !text.AsSpan().ContainsAny("\"$`\\!")
            ? $"\"{text}\""
            : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }
}
