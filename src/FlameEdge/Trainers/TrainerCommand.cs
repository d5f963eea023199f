using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;

namespace FlameEdge.Trainers;

/// <summary>A trainer that runs as a child process. Only the owner of a machine names one, never a job or a message.</summary>
/// <param name="Name">The name that jobs use.</param>
/// <param name="Words">The program and its arguments. No shell reads them.</param>
internal sealed record TrainerCommand(string Name, IReadOnlyList<string> Words)
{
    private const string Example = "such as --trainer 'defects=python3 train.py'";

    /// <summary>Reads <c>NAME=COMMAND</c>. The command is split at blanks outside quotes.</summary>
    /// <exception cref="TopologyException">The name or the command is missing, or a quote is not closed.</exception>
    public static TrainerCommand Parse(string text) =>
        text.Split('=', 2) is [var name, var command] && SafeName.IsSafe(name) && Split(command) is [{ Length: > 0 }, ..] words
            ? new(name, [.. words.Select(static word => HomeFolder.Resolve(word))])
            : throw new TopologyException(
                $"--trainer '{Excerpt.Of(text)}' needs a name of a-z, 0-9 and dashes, '=', and a command with closed quotes, {Example}"
            );

    /// <summary>The loops of these commands, by name.</summary>
    /// <exception cref="TopologyException">Two have the same name.</exception>
    public static IReadOnlyDictionary<string, OpenLoop> LoopsOf(IEnumerable<TrainerCommand> commands)
    {
        var loops = new Dictionary<string, OpenLoop>(StringComparer.Ordinal);
        foreach (var command in commands)
        {
            if (!loops.TryAdd(command.Name, site => new ChildLoop(command.Words, site)))
            {
                throw new TopologyException($"--trainer names '{command.Name}' twice; give each trainer one command");
            }
        }

        return loops;
    }

    // A backslash is a plain character, because it is part of paths on Windows. Returns null if a quote is not closed.
    private static List<string>? Split(string command)
    {
        List<string> words = [];
        StringBuilder? word = null;
        char? quote = null;
        foreach (var letter in command.Append(' '))
        {
            if (quote is null && char.IsWhiteSpace(letter))
            {
                words.AddRange(word is null ? [] : [word.ToString()]);
                word = null;
                continue;
            }

            word ??= new();
            if (letter == quote || (quote is null && letter is '"' or '\''))
            {
                quote = quote is null ? letter : null;
            }
            else
            {
                word.Append(letter);
            }
        }

        return quote is null ? words : null;
    }
}
