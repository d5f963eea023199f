namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>A code block of a page.</summary>
/// <param name="Page">The page, from the repository's root.</param>
/// <param name="Line">The page's line on which its text begins; the first is 1.</param>
/// <param name="Language">The word behind the fence; empty for none.</param>
/// <param name="Mark">The HTML comment on the line before the block, which says how it is checked; empty for none.</param>
/// <param name="Lines">Its text, without the page's indentation.</param>
internal sealed record CodeBlock(string Page, int Line, string Language, string Mark, IReadOnlyList<string> Lines)
{
    /// <summary>The text as one.</summary>
    public string Text => string.Join('\n', Lines) + '\n';

    /// <summary>True for commands.</summary>
    public bool IsShell =>
        Language is "sh" or "bash" or "console"
        || (Language.Length == 0 && Lines.Any(line => line.StartsWith("flame-edge ", StringComparison.Ordinal)));

    /// <summary>True where the block is run, here or by <c>./test long docs</c>.</summary>
    public bool Runs => Mark == "run" || Mark.StartsWith("run:", StringComparison.Ordinal);

    /// <summary>True where only <c>./test long docs</c> runs it.</summary>
    public bool IsSlow => Options.Contains("slow");

    /// <summary>
    /// After how many seconds its last command is interrupted, as a reader would with Ctrl+C; null where it ends by itself.
    /// </summary>
    public int? Seconds =>
        Options
            .Select(option =>
                option.EndsWith(" s", StringComparison.Ordinal) && int.TryParse(option[..^2], out var seconds) ? seconds : (int?)null
            )
            .FirstOrDefault(seconds => seconds is not null);

    private IEnumerable<string> Options => Runs && Mark.Length > 4 ? Mark[4..].Split(',', StringSplitOptions.TrimEntries) : [];
}
