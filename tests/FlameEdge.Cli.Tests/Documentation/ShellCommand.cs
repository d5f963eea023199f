using System.Text;
using System.Text.RegularExpressions;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>A simple command of a shell text: its words, without redirections.</summary>
/// <param name="Line">The line it begins on, from 0.</param>
/// <param name="Words">Its words, without quotes.</param>
internal sealed partial record ShellCommand(int Line, IReadOnlyList<string> Words)
{
    private static readonly string[] s_prefixes = ["sudo", "exec", "nohup", "time", "env", "do", "then", "else", "if", "while", "!", "{"];

    /// <summary>
    /// The simple commands of a text. Enough of the shell's grammar for what stands in a manual: quotes, comments, operators and
    /// here-documents.
    /// </summary>
    public static IEnumerable<ShellCommand> In(IReadOnlyList<string> lines)
    {
        for (var index = 0; index < lines.Count; index++)
        {
            var first = index;
            var text = lines[index];
            while (text.EndsWith('\\') && index + 1 < lines.Count)
            {
                text = text[..^1] + lines[++index];
            }

            foreach (var words in Split(text))
            {
                yield return new(first, words);
            }

            if (HereDocument().Match(text) is { Success: true } document)
            {
                while (index + 1 < lines.Count && lines[++index].Trim() != document.Groups["end"].Value) { }
            }
        }
    }

    /// <summary>The program of ours that it starts, with its arguments; null for any other command.</summary>
    public (string Program, IReadOnlyList<string> Arguments)? Ours()
    {
        var words = Words.SkipWhile(word => s_prefixes.Contains(word) || Assignment().IsMatch(word)).ToList();
        if (words is ["timeout", _, ..])
        {
            words = words[2..];
        }

        if (words is ["dotnet", "run", ..])
        {
            var project = words.SkipWhile(word => word != "--project").Skip(1).FirstOrDefault() ?? string.Empty;
            var program = project.EndsWith("FlameEdge.Agent", StringComparison.Ordinal) ? "flame-edge-agent" : "flame-edge";
            return project.EndsWith("live-pump", StringComparison.Ordinal) || !words.Contains("--")
                ? null
                : (program, words[(words.IndexOf("--") + 1)..]);
        }

        return words.Count > 0 && Path.GetFileName(words[0]) is "flame-edge" or "flame-edge-agent"
            ? (Path.GetFileName(words[0]), words[1..])
            : null;
    }

    private static IEnumerable<List<string>> Split(string text)
    {
        List<string> words = [];
        foreach (Match token in Token().Matches(text))
        {
            if (token.Groups["comment"].Success)
            {
                break;
            }

            if (token.Groups["operator"].Success)
            {
                yield return words;
                words = [];
            }
            else if (token.Groups["word"].Success)
            {
                words.Add(Unquoted(token.Value));
            }
        }

        yield return words;
    }

    private static string Unquoted(string word)
    {
        var text = new StringBuilder();
        foreach (Match part in Quoted().Matches(word))
        {
            text.Append(
                part.Groups["single"].Success ? part.Groups["single"].Value
                : part.Groups["double"].Success ? part.Groups["double"].Value
                : part.Value
            );
        }

        return text.ToString();
    }

    // A redirection takes its file with it; $(…) is part of a word.
    [GeneratedRegex(
        """(?<comment>(?<=^|\s)\#.*)"""
            + """|(?<redirection>\d?(&>|>>?|<<?-?)\s*(&\d|[^\s;|&()]+))"""
            + """|(?<operator>\|\||&&|[|&;()])"""
            + """|(?<word>('[^']*'|"[^"]*"|\$\([^)]*\)|\\.|[^\s'"|&;()<>])+)""",
        RegexOptions.ExplicitCapture,
        60_000
    )]
    private static partial Regex Token();

    [GeneratedRegex("""'(?<single>[^']*)'|"(?<double>[^"]*)"|[^'"]+""", RegexOptions.None, 60_000)]
    private static partial Regex Quoted();

    [GeneratedRegex(@"<<-?\s*['""]?(?<end>\w+)", RegexOptions.None, 60_000)]
    private static partial Regex HereDocument();

    [GeneratedRegex(@"^\w+=", RegexOptions.None, 60_000)]
    private static partial Regex Assignment();
}
